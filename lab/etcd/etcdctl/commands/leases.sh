ctl lease list
grant first 600
ctl lease list
ctl lease timetolive "$first"
ctl lease timetolive "$first" --keys
ctl lease keep-alive "$first" --once

# Keys join and leave a lease.
ctl put held/a 1 --lease "$first"
ctl get held/a -w json
ctl lease timetolive "$first" --keys
ctl put held/a 2 --ignore-lease
ctl get held/a -w fields
grant second 600
ctl put held/a --ignore-value --lease "$second"
ctl lease timetolive "$first" --keys
ctl lease timetolive "$second" --keys -w json
ctl put held/a 3
ctl lease timetolive "$second" --keys
txn '' "put held/b 1 --lease $first; put held/c 1 --lease $first" ''

# Revoking deletes all keys in one revision.
from=$(($(revision) + 1))
ctl lease revoke "$second" -w json
ctl lease revoke "$first" -w json
ctl get held/ --prefix -w json
watched held/c held/ --prefix --rev "$from" --prev-kv

# An unknown lease
ctl lease revoke "$first"
ctl lease timetolive "$first"
ctl lease timetolive "$first" -w json
ctl lease keep-alive "$first" --once
ctl lease keep-alive "$first"
ctl put held/d 1 --lease "$first"
ctl lease grant 9000000001

# Expiry
grant brief 6
ctl put brief 1 --lease "$brief"
watched DELETE brief --rev "$(revision)"
ctl get brief -w json
ctl lease list
