include:
  - db/compose.yaml
  - path: [db/cache.yaml]
    project_directory: .
services:
  web: {image: any, depends_on: [db]}
