services:
  files:
    image: any
    env_file:
      - first.env
      - path: second.env
      - {path: missing.env, required: false}
      - {path: raw.env, format: raw}
    environment:
      OWN: own
      REMOVED:
  references:
    image: any:${TAG:-${OTHER:-1.0}}
    command: sh -c 'echo $$HOME "${BOTH}"' a\ b
    environment:
      DERIVED:
      UNSET: a${NONE}b$NONE
      DEFAULTS: ${EMPTY-a} ${EMPTY:-b} ${NONE-c} ${BOTH:-d}
      REPLACED: ${EMPTY+a} ${EMPTY:+b} ${NONE+c} ${BOTH:+$FROM_FILE}
      REQUIRED: ${BOTH:?why} ${EMPTY?why}
      BRACES: "${NONE:-{a}}x ${NONE:-a}b} ${NONE:-$${a}}"
      DOLLARS: $1 $- $$ $
      PROJECT: ${COMPOSE_PROJECT_NAME}
      FLAG: True
      WORD: yes
      NUMBER: 15
