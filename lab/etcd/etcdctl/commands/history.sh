ctl put past/a 1
first=$(revision)
ctl put past/a 2
ctl put past/b 1
ctl del past/a
ctl put past/a 3

for back in 0 1 2 3 4; do
  ctl get past/ --prefix --rev $((first + back)) -w json
done
ctl get past/a --rev $((first - 1))
ctl get past/a --rev $((first + 5))

# The compacted revision itself stays readable.
ctl compaction $((first + 1))
ctl get past/a --rev "$first"
ctl get past/a --rev $((first + 1))
ctl compaction $((first + 1))
ctl compaction "$first"
ctl compaction $((first + 5))
txn '' "get past/a --rev $first" ''
ctl watch past/a --rev "$first"
ctl watch past/a --rev "$first" -w json
watched '^3$' past/a --rev $((first + 1))

ctl compaction $((first + 4)) --physical
ctl get past/ --prefix -w json
