#!/bin/sh
# The database has one task, so a request tries again while that moves to another machine.
deadline=$(($(date +%s) + 60))
until visits=$(printf 'INCR visits\r\nQUIT\r\n' | nc -w 5 db.shop.local 6379 | grep -o '^:[0-9]*'); do
  if [ "$(date +%s)" -ge "$deadline" ]; then
    printf 'Status: 502 Bad Gateway\r\n\r\ndb does not answer\n'
    exit
  fi
  sleep 1
done
printf 'Content-Type: text/plain\r\n\r\napi %s, visit %s\n' "$RELEASE" "${visits#:}"
