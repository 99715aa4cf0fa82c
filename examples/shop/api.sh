#!/bin/sh
if visits=$(printf 'INCR visits\r\nQUIT\r\n' | nc -w 10 db.shop.local 6379 | grep -o '^:[0-9]*'); then
  printf 'Content-Type: text/plain\r\n\r\napi %s, visit %s\n' "$RELEASE" "${visits#:}"
else
  printf 'Status: 502 Bad Gateway\r\n\r\ndb does not answer\n'
fi
