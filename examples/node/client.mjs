// A client of Ordinal in one file: it finds the leader, repeats what got no answer, and resumes subscriptions.
import {randomBytes} from 'node:crypto';
import grpc from '@grpc/grpc-js';
import loader from '@grpc/proto-loader';

const TTL_MILLIS = 10_000;
const FILES = ['ordinal/store/v1/store.proto', 'ordinal/store/v1/lease.proto'];
// Order IDs have 64 bits: as text they stay exact. A subscription's messages can be longer than gRPC's default of 4 MiB.
const LOADING = {longs: String, enums: String, oneofs: true};
const CHANNEL = {'grpc.max_receive_message_length': 32 << 20};
const VERDICTS = ['committed', 'evaluated', 'refused', 'tooOld', 'outOfRange'];

const pause = millis => new Promise(done => setTimeout(done, millis));
const random = () => String(BigInt.asUintN(62, randomBytes(8).readBigUInt64LE()) + 1n);

/** The transaction may have committed. Only the state can tell. */
export class OutcomeUnknown extends Error {}

/** Whether a call may have taken effect, or may succeed later. The code does not tell: the reason is text in the details. */
function needsRepeat(error) {
  const [details] = error.metadata.get('grpc-status-details-bin');
  return !details || ['UNDETERMINED', 'google.rpc.RetryInfo'].some(word => details.includes(word));
}

export class Client {
  /** `protos`: the folder with ordinal/store/v1; `addresses`: host:port of some replicas. */
  constructor(protos, addresses) {
    this.api = grpc.loadPackageDefinition(loader.loadSync(FILES, {...LOADING, includeDirs: [protos]})).ordinal.store.v1;
    this.addresses = addresses;
    this.stubs = new Map();
    this.sequence = 0;
    this.open = new Set(); // sequences without a known outcome
    this.leases = new Set();
  }

  /** A stub for each address: channels connect by themselves, and again when they are lost. */
  at(address) {
    if (!this.stubs.has(address)) {
      const options = {...CHANNEL, interceptors: [(call, next) => new grpc.InterceptingCall(next(call), this.naming(address))]};
      const make = service => new service(address, grpc.credentials.createInsecure(), options);
      this.stubs.set(address, {store: make(this.api.Store), lease: make(this.api.Lease)});
    }
    return this.stubs.get(address);
  }

  /** Learns the store from a given address, and names it in each call. The replicas of other stores then refuse. */
  naming(address) {
    const onReceiveMetadata = (headers, next) => {
      if (this.addresses.includes(address)) this.store ??= headers.get('ordinal-store')[0];
      next(headers);
    };
    const start = (headers, listener, next) => {
      if (this.store) headers.set('ordinal-store', this.store);
      next(headers, {onReceiveMetadata});
    };
    return {start};
  }

  /** Any replica knows who leads. */
  async leader() {
    for (let turn = 0; ; turn++) {
      const address = this.addresses[turn % this.addresses.length];
      const status = await this.call(this.at(address).store, 'status', {}).catch(() => null);
      if (status?.leader?.address) return this.at(status.leader.address);
      await pause(100);
    }
  }

  call(stub, method, request) {
    return new Promise((done, failed) =>
      stub[method](request, {deadline: Date.now() + 5000}, (error, reply) => (error ? failed(error) : done(reply))));
  }

  /** Calls the leader, whoever it is by now. Only for requests that can be repeated. */
  async ask(service, method, request) {
    for (;;) {
      try {
        return await this.call((await this.leader())[service], method, request);
      } catch (error) {
        if (!needsRepeat(error)) throw error;
        await pause(100);
      }
    }
  }

  /** The session makes transactions repeatable; it ends without signs of life. */
  async connect() {
    const request = {session: {ttlMillis: TTL_MILLIS, name: 'node example', nonce: random()}};
    this.session = (await this.ask('store', 'openSession', request)).session;
    this.life = this.stayAlive();
  }

  async stayAlive() {
    while (!this.closed) {
      const stream = (await this.leader()).lease.keepAlive();
      const ended = new Promise(done => stream.on('error', done).on('end', done).on('data', () => {}));
      const timer = setInterval(
        () => stream.write({sessions: [this.session], leases: [...this.leases]}), TTL_MILLIS / 10);
      this.endLife = () => stream.end();
      await ended;
      clearInterval(timer);
    }
  }

  /** What became of a transaction, which takes effect at most once: {kind: 'committed' | 'refused' | …}, or OutcomeUnknown. */
  async commit(transaction) {
    const sequence = ++this.sequence;
    this.open.add(sequence);
    const numbered = {...transaction, session: this.session, sequence};
    let mayHaveCommitted = false;
    for (;;) {
      // The store forgets the outcomes through this one.
      const result = await this.attempt({...numbered, acknowledgedThrough: Math.min(...this.open) - 1});
      const {outcome, notAccepted} = result ?? {};
      if (outcome || notAccepted?.reason === 'INVALID') {
        this.open.delete(sequence);
        if (VERDICTS.includes(outcome?.kind)) return outcome;
        // Any other answer is about this attempt only.
        const why = outcome?.kind ?? notAccepted.message;
        throw mayHaveCommitted ? new OutcomeUnknown(why) : new Error(why);
      }
      mayHaveCommitted ||= !notAccepted;
      await pause(100); // another leader, too much load, or no answer: the same number again
    }
  }

  async attempt(transaction) {
    const stream = (await this.leader()).store.commitStream({deadline: Date.now() + 5000});
    const result = await new Promise(done => {
      stream.on('data', frame => frame.outcomes?.length && done(frame.outcomes[0])).on('error', () => done(null));
      stream.write({transactions: [{tag: 1, transaction}]});
    });
    stream.end();
    return result;
  }

  /** Calls `listener` with each record after the order ID `after`, in order and without gaps. Returns how to end it. */
  subscribe(after, prefixes, listener) {
    const subscription = {};
    const follow = async () => {
      while (!subscription.closed) {
        const stream = (await this.leader()).store.subscribe({afterOrder: after, prefixes});
        subscription.close = () => ((subscription.closed = true), stream.cancel());
        await new Promise(done => {
          stream.on('error', done).on('end', done).on('data', message => {
            for (const record of message.records?.records ?? []) {
              after = record.order; // where to resume
              listener(record);
            }
            if (message.progress) after = message.progress.order;
            if (message.snapshotRequired) throw new Error(`the past after ${after} is gone: read the state again`);
          });
        });
        await pause(100);
      }
    };
    follow();
    return () => subscription.close();
  }

  /** Owns `key` until `release` is called or this program dies; `token` grows with each owner. */
  async lock(key) {
    const lease = random();
    await this.ask('lease', 'grant', {lease, ttlMillis: TTL_MILLIS});
    this.leases.add(lease);
    const operations = [{key, put: {value: Buffer.from(`lease ${lease}`), lease}, blind: true}];
    for (;;) {
      const outcome = await this.commit({groups: [{guards: [{key, exists: false}], alternatives: [{operations}]}]});
      if (outcome.committed) {
        const release = async () => {
          this.leases.delete(lease);
          // The key goes with its lease. A repeated call finds none.
          await this.ask('lease', 'revoke', {lease}).catch(error => {
            if (error.code !== grpc.status.NOT_FOUND) throw error;
          });
        };
        return {token: outcome.committed.order, guard: {leaseAlive: lease}, release};
      }
      await pause(200);
    }
  }

  async close() {
    this.closed = true;
    this.endLife();
    await this.life;
    await this.ask('store', 'closeSession', {session: this.session});
    for (const {store, lease} of this.stubs.values()) {
      store.close();
      lease.close();
    }
  }
}
