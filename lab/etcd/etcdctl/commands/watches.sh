# Changes while the watch runs
from=$(($(revision) + 1))
begin live watch news/ --prefix --rev "$from" --prev-kv
ctl put news/a 1
eventually has_printed live news/a
ctl put other 1
ctl put news/a 2
ctl del news/a
txn '' 'put news/b 1; put news/c 1' ''
ctl del news/ --prefix
ctl put news/a end
end live '^end$'

# The same changes from the past
watched '^end$' news/a --rev "$from"
watched '^end$' news/a --rev $((from + 3)) --prev-kv
watched '^end$' news/a news/c --rev "$from"
watched '^end$' '' --prefix --rev "$from"
watched ZW5k news/ --prefix --rev "$from" --prev-kv -w json
watched '"end"' news/a --rev $((from + 6)) -w fields
watched 'x65.x6e.x64' news/a --rev "$from" --hex
watched 'is .PUT' other --rev "$from" -- sh -c 'echo "$ETCD_WATCH_KEY at $ETCD_WATCH_REVISION is $ETCD_WATCH_EVENT_TYPE"'

# A start in the future
begin future watch later --rev $(($(revision) + 2))
ctl put later skipped
ctl put later seen
end future '^seen$'
