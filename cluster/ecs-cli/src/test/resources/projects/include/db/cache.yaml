services:
  cache: {image: redis, volumes: ["./cache:/cache"]}
