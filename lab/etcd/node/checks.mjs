// Checks npm's etcd3 on a new store: node checks.mjs ENDPOINTS. ../clients.sh runs it.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import etcd3 from 'etcd3';

const { Etcd3, EtcdLeaseInvalidError, EtcdLockFailedError } = etcd3;
// In the order of etcd3's enum Isolation, which exists only for TypeScript.
const ISOLATIONS = ['SerializableSnapshot', 'Serializable', 'RepeatableReads'];
const SECONDS_MAX = 120;
const hosts = process.argv[2].split(',');
const client = new Etcd3({ hosts });
const answers = createInterface({ input: process.stdin });
const checks = new Map();
const same = assert.deepEqual;

async function until(condition) {
  const deadline = Date.now() + SECONDS_MAX * 1000;
  while (!(await condition())) {
    assert.ok(Date.now() < deadline, `not within ${SECONDS_MAX} s: ${condition}`);
    await sleep(50);
  }
}

/** Starts a watch, and collects its events as text. */
async function watching(builder) {
  const watcher = builder.watcher();
  const events = [];
  watcher.on('put', (now, before) => events.push(`${now.key}=${now.value}${before ? ` was ${before.value}` : ''}`));
  watcher.on('delete', gone => events.push(`${gone.key} deleted`));
  await once(watcher, 'connected');
  return { watcher, events };
}

checks.set('keys are put, read, sorted, counted and deleted', async () => {
  await client.put('kv/b').value('1');
  await client.put('kv/a').value('2');
  same(String((await client.put('kv/b').value('3').getPrevious()).value), '1');
  same(await client.get('kv/a').number(), 2);
  same(await client.get('kv/missing').string(), null);
  same(await client.getAll().prefix('kv/').strings(), { 'kv/a': '2', 'kv/b': '3' });
  same(await client.getAll().prefix('kv/').sort('Value', 'Descend').limit(1).keys(), ['kv/b']);
  same(await client.getAll().prefix('kv/').count(), 2);
  same((await client.delete().prefix('kv/').getPrevious()).length, 2);
});

checks.set('a value of 1 MiB with all byte values comes back', async () => {
  const value = Buffer.from(Array.from({ length: 1 << 20 }, (_, i) => i % 256));
  await client.put('large').value(value);
  assert.ok(value.equals(await client.get('large').buffer()));
});

checks.set('a namespace sees only its own keys', async () => {
  const space = client.namespace('space/');
  await space.put('a').value('1');
  same(await space.getAll().strings(), { a: '1' });
  same(await client.get('space/a').string(), '1');
  same((await space.delete().all()).deleted, '1');
});

checks.set('the past is read until it is compacted', async () => {
  const old = (await client.put('past').value('1')).header.revision;
  const now = (await client.put('past').value('2')).header.revision;
  same(await client.get('past').revision(old).string(), '1');
  await client.kv.compact({ revision: now, physical: true });
  await assert.rejects(client.get('past').revision(old).string(), /has been compacted/);
});

checks.set('a transaction takes one of its branches', async () => {
  const create = value =>
    client.if('txn', 'Create', '==', 0).then(client.put('txn').value(value)).else(client.get('txn')).commit();
  same((await create('first')).succeeded, true);
  const second = await create('second');
  same([second.succeeded, String(second.responses[0].response_range.kvs[0].value)], [false, 'first']);
});

for (const isolation of ISOLATIONS) {
  checks.set(`20 competing transfers in the STM lose nothing, as ${isolation}`, async () => {
    const bank = client.namespace(`${isolation}/`);
    // In one revision: as SerializableSnapshot, etcd3 never commits a write to a key that is newer than the oldest one read.
    await bank.stm().transact(tx => Promise.all([tx.put('from').value(100), tx.put('to').value(0)]));
    const transfer = () =>
      bank.stm({ isolation: ISOLATIONS.indexOf(isolation), retries: 100 }).transact(async tx => {
        const [from, to] = [await tx.get('from').number(), await tx.get('to').number()];
        await Promise.all([tx.put('from').value(from - 1), tx.put('to').value(to + 1)]);
      });
    await Promise.all(Array.from({ length: 20 }, transfer));
    same(await bank.getAll().numbers(), { from: 80, to: 20 });
  });
}

checks.set('watches on one stream get the present and the past, and end one by one', async () => {
  const all = await watching(client.watch().prefix('watch/').withPreviousKV());
  const first = (await client.put('watch/a').value('1')).header.revision;
  await client.put('watch/a').value('2');
  await client.delete().key('watch/a');
  const past = await watching(client.watch().key('watch/a').startRevision(first).only('put'));
  await until(() => all.events.length >= 3);
  await all.watcher.cancel();
  await client.put('watch/a').value('3');
  await until(() => past.events.length >= 3);
  await past.watcher.cancel();
  same(all.events, ['watch/a=1', 'watch/a=2 was 1', 'watch/a deleted']);
  same(past.events, ['watch/a=1', 'watch/a=2', 'watch/a=3']);
});

checks.set('a lease lives while it is kept alive, and then expires', async () => {
  const lease = client.lease(6);
  await lease.put('kept').value('1');
  for (let i = 0; i < 5; i++) await once(lease, 'keepaliveSucceeded');
  same(await client.get('kept').string(), '1');
  lease.release();
  await until(async () => !(await client.get('kept').exists()));
});

checks.set('the holder of a lease learns that it was revoked', async () => {
  const lease = client.lease(6);
  await lease.put('revoked').value('1');
  const lost = once(lease, 'lost');
  await client.leaseClient.leaseRevoke({ ID: await lease.grant() });
  assert.ok((await lost)[0] instanceof EtcdLeaseInvalidError);
  same(await client.get('revoked').string(), null);
});

checks.set('a lock has one holder', async () => {
  await client.lock('lock').do(() => assert.rejects(client.lock('lock').acquire(), EtcdLockFailedError));
  same(await client.lock('lock').do(() => 'free again'), 'free again');
});

checks.set('an election passes to the next candidate, and an observer sees it', async () => {
  const observer = await client.election('chief').observe();
  const first = client.election('chief').campaign('one');
  await first.wait();
  // If the observer's first response holds both candidates, etcd3 takes the last one for the leader, also with etcd.
  await until(() => observer.leader() === 'one');
  const second = client.election('chief').campaign('two');
  await first.proclaim('still one');
  await until(() => observer.leader() === 'still one');
  await Promise.all([second.wait(), first.resign()]);
  await until(() => observer.leader() === 'two');
  await observer.cancel();
  await second.resign();
});

checks.set('the member list names the endpoints and the leader', async () => {
  const { members } = await client.cluster.memberList({});
  same(members.flatMap(each => each.clientURLs).sort(), hosts);
  const { leader } = await client.maintenance.status();
  assert.ok(members.some(each => each.ID === leader));
});

checks.set('a watch and a lease outlast the death of the leader', async () => {
  const { watcher, events } = await watching(client.watch().prefix('failover/'));
  const lease = client.lease(60);
  await lease.put('failover/before').value('1');
  await until(() => events.length >= 1);
  console.log('kill the leader');
  await once(answers, 'line');
  const create = client.if('failover/after', 'Create', '==', 0).then(client.put('failover/after').value('2'));
  await until(() => create.commit().catch(() => false));
  await until(() => lease.keepaliveOnce().catch(() => false));
  await until(() => events.length >= 2);
  same(events, ['failover/before=1', 'failover/after=2']);
  await watcher.cancel();
  await lease.revoke();
});

let held = 0;
for (const [title, check] of checks) {
  try {
    await Promise.race([check(), sleep(SECONDS_MAX * 1000).then(() => assert.fail(`not within ${SECONDS_MAX} s`))]);
    console.log(`holds  ${title}`);
    held++;
  } catch (failure) {
    console.log(`FAILS  ${title}: ${failure}`);
    console.error(failure);
  }
}
console.log(`${held} of ${checks.size} hold`);
process.exit(held === checks.size ? 0 : 1);
