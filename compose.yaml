# Three replicas on one machine, from the image that Dockerfile makes of what `./ordinal build` has built:
#
#   docker compose run --rm format     once: a server never formats, for an emptied one would forget its votes
#   docker compose up -d               then `./ordinal status`; clients on this machine find them as those of `./ordinal up`
#
# Peers find each other by the names of the services; clients are told the ports that are published on loopback.
x-replica: &replica
  image: ordinal
  # It is built here: no registry is asked for one of this name.
  pull_policy: never
  build: &build
    context: .
    # From the environment; unset, as Dockerfile says.
    args: [ORDINAL_BASE]
  restart: unless-stopped
  # Docker restarts a replica after every exit code. After one that needs a person (docs/operate/restarts.md), this waits until
  # `docker compose restart`, unhealthy, with the reason at the end of its log.
  entrypoint: [/ordinal/config/supervise]
  # The least that a replica needs. It fits itself into this limit.
  mem_limit: 512m

services:
  replica-1:
    <<: *replica
    command: server --dir /data --node 1 --listen-peers 0.0.0.0:7101 --listen-clients 0.0.0.0:7001 ${ORDINAL_SERVER_OPTIONS:-}
    ports: ["127.0.0.1:7411:7001", "127.0.0.1:7611:7201"]
    volumes: ["data-1:/data", "certs:/certs:ro"]
  replica-2:
    <<: *replica
    command: server --dir /data --node 2 --listen-peers 0.0.0.0:7101 --listen-clients 0.0.0.0:7001 ${ORDINAL_SERVER_OPTIONS:-}
    ports: ["127.0.0.1:7412:7001", "127.0.0.1:7612:7201"]
    volumes: ["data-2:/data", "certs:/certs:ro"]
  replica-3:
    <<: *replica
    command: server --dir /data --node 3 --listen-peers 0.0.0.0:7101 --listen-clients 0.0.0.0:7001 ${ORDINAL_SERVER_OPTIONS:-}
    ports: ["127.0.0.1:7413:7001", "127.0.0.1:7613:7201"]
    volumes: ["data-3:/data", "certs:/certs:ro"]

  format:
    image: ordinal
    pull_policy: never
    build: *build
    profiles: [format]
    # New volumes belong to root where the image has no such folder.
    user: "0"
    entrypoint: [bash, -euc]
    command:
      - |
        for node in 1 2 3; do
          [ -z "$$(ls -A /data/$$node)" ] || { echo "the volume data-$$node is not empty: it was formatted before" >&2; exit 11; }
        done
        # All of them, or none.
        trap '[ $$? = 0 ] || rm -rf /data/[123]/*' EXIT
        read -r cluster </proc/sys/kernel/random/uuid
        for node in 1 2 3; do
          /ordinal/ordinal format --dir /data/$$node --node $$node --cluster $$cluster --members \
            1=replica-1:7101/127.0.0.1:7411,2=replica-2:7101/127.0.0.1:7412,3=replica-3:7101/127.0.0.1:7413
          chown -R 10001:10001 /data/$$node
        done
    volumes: ["data-1:/data/1", "data-2:/data/2", "data-3:/data/3"]

  # Gives the replicas the certificate that they share, as a file that only their user can read.
  certify:
    image: ordinal
    pull_policy: never
    build: *build
    profiles: [certify]
    user: "0"
    entrypoint: [bash, -euc]
    command:
      - |
        cp /from/replica-1.pem /certs/next
        chown 10001:10001 /certs/next
        chmod 400 /certs/next
        mv -f /certs/next /certs/replica.pem
    volumes: ["./certs:/from:ro", "certs:/certs"]

volumes:
  certs:
  data-1:
  data-2:
  data-3:
