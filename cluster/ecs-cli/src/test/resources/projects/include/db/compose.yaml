services:
  db:
    image: postgres:${VERSION}-${BOTH}
    environment: [VERSION]
    volumes: ["./init:/init", "data:/data"]
    secrets: [key]
volumes:
  data:
secrets:
  key: {file: key.txt}
