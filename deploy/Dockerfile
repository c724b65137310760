# One Sluice node. Build the jars first (`./mvnw -Dquick -DskipTests package`), then from the repository's root:
#   docker build -f deploy/Dockerfile -t sluice-node .
FROM eclipse-temurin:17-jre
RUN groupadd --system --gid 10001 sluice \
    && useradd --system --uid 10001 --gid sluice --home-dir /var/lib/sluice sluice \
    && install -d -o sluice -g sluice /var/lib/sluice
COPY node/target/lib /opt/sluice/lib/node/lib
COPY node/target/sluice-node.jar /opt/sluice/lib/node/
COPY deploy/launcher /opt/sluice/lib/launcher
COPY client/cli/target/lib /opt/sluice/lib/client/lib
COPY client/cli/target/sluice-cli.jar /opt/sluice/lib/client/
COPY deploy/sluice deploy/sluice-node /opt/sluice/bin/
USER sluice
VOLUME /var/lib/sluice
# Within a container every address is its own; who reaches it is decided by the published ports.
ENV SLUICE_BIND_ADDRESS=0.0.0.0 \
    SLUICE_DATA_DIR=/var/lib/sluice \
    SLUICE_HTTP_METRICS_NEED_KEY=true
EXPOSE 4565 4566 4567 4568
ENTRYPOINT ["/opt/sluice/bin/sluice-node"]
