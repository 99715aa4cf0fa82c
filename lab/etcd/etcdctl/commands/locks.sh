# A command under a lock
ctl lock locks/job -- sh -c 'echo "at revision $ETCD_LOCK_REV"'
ctl get locks/ --prefix -w json

# Waiters get the lock in their order.
begin holder lock locks/job --ttl 60
eventually has_printed holder locks/job
begin second lock locks/job --ttl 60
eventually has_keys locks/job/ 2
begin third lock locks/job --ttl 60
eventually has_keys locks/job/ 3
ctl lock locks/other echo 'another lock is free'
cat second.log third.log
end holder locks/job
eventually has_printed second locks/job
cat third.log
end second locks/job
end third locks/job
ctl get locks/ --prefix -w json

# An election
begin first elect elections/chief one
eventually has_printed first '^one$'
begin observer elect --listen elections/chief
eventually has_printed observer '^one$'
begin second elect elections/chief two
eventually has_keys elections/chief/ 2
ctl get elections/chief/ --prefix --sort-by CREATE --print-value-only
end first '^one$'
end observer '^two$'
end second '^two$'
ctl get elections/ --prefix -w json
