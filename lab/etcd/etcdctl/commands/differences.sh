# Each of these is in docs/develop/etcd-api.md. They come last, because the stores differ afterwards.

# Limits
differs '^OK' 'ordinal: key bytes' put "$(printf 'k%.0s' {1..4092})" value

# Reads and transactions
ctl put sorted/a 3
ctl put sorted/b 2
ctl put sorted/c 1
differs '^2' '^1' get sorted/ --prefix --sort-by VALUE --limit 1 --print-value-only
differs SUCCESS 'duplicate key' txn <<<$'\nput zebra 1\ndel z --from-key\n\n'

# Maintenance
differs ', 3\.[45]\.[0-9]+, .*, true, false, ' ', 1, 3\.5\.26, .*, true, false, ' endpoint status

# Not served
differs 'saved' "Snapshot is not served.*ordinal backup" snapshot save snapshot.db
differs 'created' 'UserAdd is not served.*ordinal access' user add name:secret
differs 'created' 'RoleAdd is not served.*ordinal access' role add readers
differs 'root user does not exist' 'AuthEnable is not served' auth enable
differs 'member not found' 'MemberRemove is not served.*ordinal member' member remove 1234
differs 'member not found' 'MemberUpdate is not served.*ordinal member' member update 1234 --peer-urls http://127.0.0.1:1
differs 'member not found' 'MemberPromote is not served.*ordinal member' member promote 1234
