# The image of an unpacked archive: `docker build --tag ordinal .` in its folder. The archive has its own Java runtime, so the base
# needs only bash, the usual small programs, and the C and C++ libraries.
ARG ORDINAL_BASE=debian:12-slim
FROM ${ORDINAL_BASE}

RUN mkdir /data && chown 10001:10001 /data
COPY . /ordinal
# They may have been unpacked for their owner alone.
RUN find /ordinal ! -perm -o=r -exec chmod a+rX {} +

USER 10001:10001
VOLUME /data
# For peers, for clients, for metrics.
EXPOSE 7101 7001 7201
ENTRYPOINT ["/ordinal/ordinal"]
