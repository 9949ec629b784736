#!/bin/sh
# Logs a restart at once. On a busy machine, the next crash can come before Python has started.
[ -e "$NETSPLIT_DATA_DIR/started" ] && echo restarted >&2
: > "$NETSPLIT_DATA_DIR/started"
exec python/faulty.py "$@"
