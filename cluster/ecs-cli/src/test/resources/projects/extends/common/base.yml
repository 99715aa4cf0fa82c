services:
  root:
    image: any:${BOTH}
    env_file: base.env
    volumes: ["./shared:/shared"]
  app:
    extends: {service: root}
    command: serve
    environment: [ROLE=app, LEVEL=1]
    ports: ["9000:9000"]
