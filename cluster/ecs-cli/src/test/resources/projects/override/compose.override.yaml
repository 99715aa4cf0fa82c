services:
  web:
    command: serve --fast
    environment: [B=override, C=override, A]
    ports: ["80:80", "8080:80"]
    volumes: ["../other:/pages:ro"]
    depends_on:
      cache: {condition: service_started}
  db:
    environment:
      A: !reset null
    ports: !override ["15432:5432"]
    volumes: !reset []
  gone: !reset
  cache: {image: redis}
volumes:
  data: {name: kept}
