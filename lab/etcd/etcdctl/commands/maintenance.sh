replacements+=(
  's/took = [0-9.]+[mµ]*s/took = TIME/'
  's/^[0-9a-f]+(, started, )/ID\1/'
)

ctl member list
ctl endpoint health
ctl endpoint health --cluster
ctl alarm list
ctl alarm disarm
ctl defrag
ctl endpoint hashkv --rev 2
ctl endpoint hashkv --rev 99999
ctl move-leader 1234
ctl --user name:secret get result
