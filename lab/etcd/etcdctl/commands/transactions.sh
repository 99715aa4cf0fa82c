ctl put account/a 10
ctl put account/b 20
now=$(revision)

# Compares
txn 'value("account/a") = "10"' 'put result equal' 'put result different'
txn 'value("account/a") != "10"' 'get account/a' 'get account/b'
txn 'value("account/a") < "2"' 'get account/a' ''
txn 'value("account/a") > "2"' 'get account/a' ''
txn 'version("account/a") = "1"' 'get account/a' ''
txn 'version("account/a") > "1"' '' 'get account/b'
txn "mod(\"account/b\") = \"$now\"" 'put account/b 21' 'get account/b'
txn "mod(\"account/b\") = \"$now\"" 'put account/b 22' 'get account/b'
txn "create(\"account/b\") = \"$now\"; mod(\"account/b\") > \"$now\"" 'get account/b' ''
txn "create(\"account/a\") < \"$now\"; version(\"account/b\") = \"1\"" 'del account/a' 'get result'

# A missing key has zeros, and no value.
txn 'create("once") = "0"' 'put once first' 'get once'
txn 'create("once") = "0"' 'put once second' 'get once'
txn 'mod("missing") = "0"; version("missing") = "0"' 'get once' ''
txn 'value("missing") = ""' 'get once' ''
txn 'value("missing") != "x"' 'get once' ''

# Reads see earlier writes, and all writes share one revision.
txn '' 'get account/a; put account/a 5; put account/b 26; get account/ --prefix' '' -w json
txn '' 'del account/a; get account/ --prefix --keys-only; put account/c 1 --prev-kv' '' -w json
txn '' "get account/b --rev $now; put account/b 27 --prev-kv" ''
txn '' 'del account/ --prefix --prev-kv; del account/b' ''

# What changes nothing takes no revision.
txn '' '' '' -w json
txn '' 'del missing' '' -w json
txn 'version("once") = "7"' 'put once never' '' -w fields

# A refused transaction changes nothing.
txn '' 'put twice 1; put twice 2' ''
txn '' '' 'put twice 1; del twice'
txn '' 'put partial 1; put missing --ignore-value' ''
txn '' 'put partial 1; put leased 1 --lease 1234' ''
txn '' 'put partial 1; get once --rev 99999' ''
txn '' "$(printf 'put many/%d x; ' {1..128})put partial 1" ''
ctl get partial -w json

txn '' "$(printf 'put many/%d x; ' {1..127})put many/128 x" '' -w json
ctl del many/ --prefix
