services:
  web:
    image: any
    ports:
      - 22:22
      - 3000-3002
      - 8000-8001:80-81
      - 127.0.0.1:5432:5432
      - 127.0.0.1::7
      - "[::1]:53:53/udp"
      - {target: 90, published: 9090, host_ip: 127.0.0.2}
    volumes:
      - /scratch/
      - .:/here
      - ../up:/up:ro,z
      - ~/home:/home/
      - plain:/plain
      - outside:/outside:rw
      - {type: volume, source: tuned, target: /tuned, read_only: true}
      - {type: bind, source: relative, target: /relative}
    secrets: [key]
volumes:
  plain:
  outside: {external: true}
  tuned: {driver_opts: {type: none, o: bind, device: /srv}}
secrets:
  key: {file: key.txt}
