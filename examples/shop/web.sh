#!/bin/sh
if answer=$(wget -qO- http://api/); then
  printf 'Content-Type: text/plain\r\n\r\nweb %s, %s\n' "$RELEASE" "$answer"
else
  printf 'Status: 502 Bad Gateway\r\n\r\napi does not answer\n'
fi
