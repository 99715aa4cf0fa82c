# Any verb of Ordinal, a replica first of all, from what `./ordinal build` has built (docs/operate/restarts.md). The base has a Java 25
# runtime, bash and the usual small programs; where no registry is, `packaging/scripts/base-image NAME` makes one.
ARG ORDINAL_BASE=eclipse-temurin:25-jre
FROM ${ORDINAL_BASE} AS production

RUN mkdir /data && chown 10001:10001 /data
COPY packaging/scripts/find-jdk packaging/scripts/help.txt packaging/scripts/supervise /ordinal/config/
COPY packaging/scripts/launcher /ordinal/config/launcher
COPY packaging/scripts/jvm /ordinal/config/jvm
COPY ordinal /ordinal/
COPY packaging/distribution/target/ordinal/lib /ordinal/lib
COPY packaging/distribution/target/ordinal/kubernetes /ordinal/kubernetes
COPY packaging/distribution/target/ordinal/native /ordinal/native

# As they are where this is built, perhaps for their owner alone.
RUN find /ordinal ! -perm -o=r -exec chmod a+rX {} +

USER 10001:10001
VOLUME /data
# For peers, for clients, for metrics.
EXPOSE 7101 7001 7201
HEALTHCHECK --interval=5s --timeout=3s --start-period=60s CMD ["bash", "-c", \
  "exec 3<>/dev/tcp/127.0.0.1/7201 && printf 'GET /health HTTP/1.0\\r\\n\\r\\n' >&3 && read -r _ status _ <&3 && [ \"$status\" = 200 ]"]
ENTRYPOINT ["/ordinal/ordinal"]

# `docker build --target lab` adds what tests the store, for `./ordinal chaos --image`.
FROM production AS lab
COPY packaging/scripts/lab /ordinal/config/
COPY packaging/distribution/target/ordinal/lab /ordinal/lab
USER 0
RUN find /ordinal ! -perm -o=r -exec chmod a+rX {} +
USER 10001:10001

FROM production
