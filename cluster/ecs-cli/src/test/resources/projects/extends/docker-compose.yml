services:
  web:
    extends: {file: common/base.yml, service: app}
    environment: {ROLE: web}
    ports: ["80"]
    volumes: ["./own:/own"]
  worker.one:
    extends: web
    command: work
    ports: !reset []
  built: {build: .}
