name: shop
x-usual: &usual
  image: any
  environment: &variables {A: base, B: base}
services:
  web:
    <<: *usual
    command: [serve, --slow]
    ports: ["80:80", "443:443"]
    volumes: ["./pages:/pages", "data:/data"]
    depends_on: [db]
  db:
    <<: [{image: first}, *usual]
    environment: {<<: *variables, B: own}
    ports: ["5432:5432"]
    volumes: ["data:/data"]
  gone: *usual
  debug: {image: any, profiles: [debug]}
volumes:
  data:
