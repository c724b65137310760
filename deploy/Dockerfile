# One Sluice node. Build the jars first (`./mvnw -Dquick -DskipTests package`), then from the repository's root:
#   docker build -f deploy/Dockerfile -t sluice-node .
FROM eclipse-temurin:25-jre
RUN apt-get update && apt-get install -y --no-install-recommends curl procps && rm -rf /var/lib/apt/lists/* \
    && groupadd --system --gid 10001 sluice \
    && useradd --system --uid 10001 --gid sluice --home-dir /var/lib/sluice sluice \
    && install -d -o sluice -g sluice /var/lib/sluice
COPY node/target/lib /opt/sluice/lib/node/lib
COPY node/target/sluice-node.jar /opt/sluice/lib/node/
COPY deploy/launcher /opt/sluice/lib/launcher
COPY client/cli/target/lib /opt/sluice/lib/client/lib
COPY client/cli/target/sluice-cli.jar /opt/sluice/lib/client/
COPY deploy/sluice deploy/sluice-node /opt/sluice/bin/
RUN /opt/sluice/bin/sluice-node --archive-classes
USER 10001:10001
VOLUME /var/lib/sluice
# Within a container every address is its own; who reaches it is decided by the published ports.
ENV PATH=/opt/sluice/bin:$PATH \
    SLUICE_BIND_ADDRESS=0.0.0.0 \
    SLUICE_DATA_DIR=/var/lib/sluice \
    SLUICE_HEALTH_FILE=/tmp/sluice-health
EXPOSE 4565 4566 4567
HEALTHCHECK --interval=3s --timeout=3s --start-period=5m --retries=10 CMD ["sluice-node", "--health"]
ENTRYPOINT ["/opt/sluice/bin/sluice-node"]
