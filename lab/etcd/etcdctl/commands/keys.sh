# A new store
ctl get missing
ctl get missing -w json
ctl del missing -w json

# Puts, with versions and previous values
ctl put greeting hello
ctl get greeting
ctl put greeting again -w json
ctl put greeting third --prev-kv
ctl put fresh first --prev-kv -w json
ctl get greeting -w json
ctl get greeting -w fields
ctl get greeting --print-value-only
ctl get greeting --keys-only
ctl get greeting --consistency s
ctl put greeting --ignore-value -w fields
ctl get greeting -w json

# Unusual keys and values
ctl put empty ''
ctl get empty -w json
ctl put 'with space' 'two words'
ctl put 'grüße/日本' '✓'
ctl get 'grüße/日本'
ctl put -- -dash -value
ctl get -- -dash
ctl put $'binary\xff\x01' $'\xfe\x7f'
ctl get binary --prefix --hex
ctl put lines <<<$'one\ntwo'
ctl get lines
ctl put large < <(head -c 1500000 /dev/zero)
ctl get large --keys-only -w json

# Deletions
ctl del large
ctl del greeting --prev-kv
ctl del greeting
ctl put greeting reborn
ctl get greeting -w json
ctl del fresh --prev-kv -w json

# Refusals
ctl put '' value
ctl get ''
ctl del ''
ctl put missing --ignore-value
ctl put missing value --ignore-lease
ctl put large < <(head -c 1600000 /dev/zero)

ctl del '' --prefix
