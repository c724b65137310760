# One Sluice node. Build the jars first (`./mvnw -Dquick -DskipTests package`), then from the repository's root:
#   docker build -f deploy/Dockerfile -t sluice-node .
FROM eclipse-temurin:17-jre
RUN groupadd --system --gid 10001 sluice \
    && useradd --system --uid 10001 --gid sluice --home-dir /var/lib/sluice sluice \
    && install -d -o sluice -g sluice /var/lib/sluice
COPY node/target/lib /opt/sluice/lib
COPY node/target/sluice-node.jar /opt/sluice/
USER sluice
VOLUME /var/lib/sluice
# Within a container every address is its own; who reaches it is decided by the published ports.
ENV SLUICE_BIND_ADDRESS=0.0.0.0 \
    SLUICE_DATA_DIR=/var/lib/sluice \
    MALLOC_ARENA_MAX=2 \
    JAVA_TOOL_OPTIONS="-Xms640m -Xmx640m -XX:NewRatio=1 -Xss512k -XX:+UseParallelGC -XX:+ExitOnOutOfMemoryError \
-XX:+AlwaysPreTouch -XX:MaxInlineLevel=5 -XX:FreqInlineSize=70 -XX:InlineSmallCode=600 -XX:Tier4InvocationThreshold=1000 \
-XX:Tier4MinInvocationThreshold=200 -XX:Tier4CompileThreshold=3000 -XX:Tier4LoadFeedback=30"
EXPOSE 4565 4566 4567 4568
ENTRYPOINT ["java", "-jar", "/opt/sluice/sluice-node.jar"]
