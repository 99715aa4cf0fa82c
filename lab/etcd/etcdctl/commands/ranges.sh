# Each order of sorting differs from the others.
ctl put fruit/cherry 2
ctl put fruit/apple 4
ctl put fruit/date 0
ctl put fruit/banana 0
ctl put fruit/date 0
ctl put fruit/date 1
ctl put fruit/apple 5
ctl put fruit/banana 0
ctl put fruit/banana 0
ctl put fruit/banana 3
ctl put fruit0 after
ctl put fruit before
ctl put $'\xff\xff' last

# Bounds
ctl get fruit/ --prefix
ctl get fruit --prefix --keys-only
ctl get fruit/apple fruit/cherry
ctl get fruit/cherry fruit/apple
ctl get fruit/apple fruit/apple
ctl get fruit/c --from-key --hex
ctl get '' --prefix --keys-only --hex
ctl get '' --from-key --limit 1
ctl get $'\xff' --prefix --hex
ctl get vegetable/ --prefix -w json

# Limits and counts
ctl get fruit/ --prefix --limit 2 -w json
ctl get fruit/ --prefix --limit 4 --keys-only -w json
ctl get fruit/ --prefix --limit 1 -w fields
ctl get fruit/ --prefix --consistency s --print-value-only

# Sorting
for target in KEY CREATE MODIFY VERSION VALUE; do
  ctl get fruit/ --prefix --sort-by $target --order ASCEND
  ctl get fruit/ --prefix --sort-by $target --order DESCEND --limit 2
done
ctl get fruit/ --prefix --order DESCEND --keys-only
ctl get fruit/ --prefix --sort-by VALUE

# Deletions
ctl del fruit/cherry fruit/apple
ctl del fruit/apple fruit/cherry --prev-kv
ctl del fruit/ --prefix --prev-kv -w json
ctl del fruit0 --from-key
ctl get '' --prefix
