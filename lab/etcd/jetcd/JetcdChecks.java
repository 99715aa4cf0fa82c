import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Election;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.common.exception.CompactedException;
import io.etcd.jetcd.election.LeaderKey;
import io.etcd.jetcd.election.LeaderResponse;
import io.etcd.jetcd.election.NoLeaderException;
import io.etcd.jetcd.election.NotLeaderException;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.Observers;
import io.etcd.jetcd.watch.WatchEvent;
import io.etcd.jetcd.watch.WatchResponse;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

/** Checks jetcd on a new store. Its argument is the list of endpoints. ../clients.sh runs it. */
final class JetcdChecks {
  private static final int SECONDS_MAX = 120;
  private static final GetOption PREFIX = GetOption.builder().isPrefix(true).build();

  private final List<String> endpoints;
  private final Client client;
  private final KV kv;

  private interface Check {
    void run() throws Exception;
  }

  private JetcdChecks(String endpoints) {
    this.endpoints = List.of(endpoints.split(","));
    this.client = Client.builder().endpoints(endpoints.split(",")).build();
    this.kv = client.getKVClient();
  }

  static void main(String[] arguments) {
    Map<String, Check> checks = new JetcdChecks(arguments[0]).all();
    int held = 0;
    for (var each : checks.entrySet()) {
      try {
        each.getValue().run();
        IO.println("holds  " + each.getKey());
        held++;
      } catch (Exception | AssertionError e) {
        IO.println("FAILS  " + each.getKey() + ": " + e);
        e.printStackTrace();
      }
    }
    IO.println(held + " of " + checks.size() + " hold");
    System.exit(held == checks.size() ? 0 : 1);
  }

  private Map<String, Check> all() {
    Map<String, Check> all = new LinkedHashMap<>();
    all.put("keys are put, read, sorted, counted and deleted", this::keys);
    all.put("a client with a namespace sees only its own keys", this::namespace);
    all.put("a nested transaction takes its branches", this::transaction);
    all.put("competing compare-and-swap loops lose no increment", this::compareAndSwap);
    all.put("a watch has the past and the present, with previous values", this::watch);
    all.put("an idle watch reports progress on request", this::progress);
    all.put("reads and watches of a compacted revision fail", this::compaction);
    all.put("a lease lives while it is kept alive, and then expires", this::lease);
    all.put("a lock passes on when it is unlocked, and when its lease ends", this::lock);
    all.put("an election passes to the next candidate, and an observer sees it", this::election);
    all.put("members, status, alarms, hashes and a move of the leader", this::maintenance);
    all.put("a watch, a lease and a lock outlast the death of the leader", this::failover);
    return all;
  }

  private void keys() throws Exception {
    put("kv/b", "1");
    put("kv/a", "2");
    var replaced = get(kv.put(bytes("kv/b"), bytes("3"), PutOption.builder().withPrevKV().build()));
    same(text(replaced.getPrevKv()), "kv/b=1");
    same(under("kv/"), List.of("kv/a=2", "kv/b=3"));
    GetOption largest =
        GetOption.builder()
            .isPrefix(true)
            .withSortField(GetOption.SortTarget.VALUE)
            .withSortOrder(GetOption.SortOrder.DESCEND)
            .withLimit(1)
            .build();
    var page = get(kv.get(bytes("kv/"), largest));
    same(List.of(text(page.getKvs().getFirst()), page.getCount()), List.of("kv/b=3", 2L));
    var deleted = get(kv.delete(bytes("kv/"), DeleteOption.builder().isPrefix(true).build()));
    same(deleted.getDeleted(), 2L);
  }

  private void namespace() throws Exception {
    try (Client own =
        Client.builder().endpoints(endpoints.getLast()).namespace(bytes("space/")).build()) {
      get(own.getKVClient().put(bytes("a"), bytes("1")));
      same(text(get(own.getKVClient().get(bytes("a"))).getKvs().getFirst()), "a=1");
    }
    same(under("space/"), List.of("space/a=1"));
  }

  private void transaction() throws Exception {
    put("txn/a", "1");
    Op inner =
        Op.txn(
            new Cmp[] {new Cmp(bytes("txn/b"), Cmp.Op.GREATER, CmpTarget.version(0))},
            new Op[] {Op.delete(bytes("txn/b"), DeleteOption.DEFAULT)},
            new Op[] {Op.put(bytes("txn/c"), bytes("2"), PutOption.DEFAULT)});
    var answer =
        get(
            kv.txn()
                .If(new Cmp(bytes("txn/a"), Cmp.Op.EQUAL, CmpTarget.value(bytes("1"))))
                .Then(inner, Op.get(bytes("txn/"), PREFIX))
                .commit());
    same(answer.isSucceeded(), true);
    same(answer.getTxnResponses().getFirst().isSucceeded(), false);
    same(texts(answer.getGetResponses().getFirst().getKvs()), List.of("txn/a=1", "txn/c=2"));
  }

  private void compareAndSwap() throws Exception {
    put("counter", "0");
    try (var threads = Executors.newFixedThreadPool(4)) {
      Callable<Boolean> increment = this::increment;
      for (var each : threads.invokeAll(Stream.generate(() -> increment).limit(40).toList())) {
        same(get(each), true);
      }
    }
    same(under("counter"), List.of("counter=40"));
  }

  /** An attempt fails only if another increment succeeds, so 40 are enough. */
  private boolean increment() throws Exception {
    ByteSequence key = bytes("counter");
    for (int attempt = 0; attempt < 40; attempt++) {
      KeyValue read = get(kv.get(key)).getKvs().getFirst();
      int next = Integer.parseInt(read.getValue().toString()) + 1;
      var unchanged = new Cmp(key, Cmp.Op.EQUAL, CmpTarget.modRevision(read.getModRevision()));
      var put = Op.put(key, bytes(String.valueOf(next)), PutOption.DEFAULT);
      if (get(kv.txn().If(unchanged).Then(put).commit()).isSucceeded()) {
        return true;
      }
    }
    return false;
  }

  private void watch() throws Exception {
    long first = put("watch/a", "1");
    try (Watching watching = new Watching("watch/", first)) {
      same(watching.next(), "PUT watch/a=1");
      put("watch/a", "2");
      get(kv.delete(bytes("watch/a")));
      same(watching.next(), "PUT watch/a=2 was 1");
      same(watching.next(), "DELETE watch/a= was 2");
    }
  }

  private void progress() throws Exception {
    try (Watching watching = new Watching("idle/", put("idle/a", "1"))) {
      watching.next();
      long latest = put("elsewhere", "1");
      until(() -> {
        watching.watcher.requestProgress();
        return ("progress " + latest).equals(watching.seen.poll(1, SECONDS));
      });
    }
  }

  private void compaction() throws Exception {
    long old = put("past", "1");
    GetOption then = GetOption.builder().withRevision(old).build();
    long now = put("past", "2");
    same(texts(get(kv.get(bytes("past"), then)).getKvs()), List.of("past=1"));
    get(kv.compact(now));
    same(failure(kv.get(bytes("past"), then)).getMessage().contains("has been compacted"), true);
    CompletableFuture<Throwable> ended = new CompletableFuture<>();
    WatchOption from = WatchOption.builder().withRevision(old).build();
    try (var _ = client.getWatchClient().watch(bytes("past"), from, _ -> {}, ended::complete)) {
      same(((CompactedException) get(ended)).getCompactedRevision(), now);
    }
  }

  private void lease() throws Exception {
    long lease = grant(6);
    get(kv.put(bytes("kept"), bytes("1"), PutOption.builder().withLeaseId(lease).build()));
    BlockingQueue<LeaseKeepAliveResponse> renewals = new LinkedBlockingQueue<>();
    try (var _ = client.getLeaseClient().keepAlive(lease, Observers.observer(renewals::add))) {
      for (int i = 0; i < 5; i++) {
        same(take(renewals).getTTL(), 6L);
      }
      LeaseOption withKeys = LeaseOption.builder().withAttachedKeys().build();
      same(get(client.getLeaseClient().timeToLive(lease, withKeys)).getKeys(), List.of(bytes("kept")));
    }
    until(() -> under("kept").isEmpty());
    same(failure(client.getLeaseClient().keepAliveOnce(lease)).getMessage().contains("not found"), true);
  }

  private void lock() throws Exception {
    var locks = client.getLockClient();
    ByteSequence first = get(locks.lock(bytes("lock"), grant(600))).getKey();
    long secondLease = grant(600);
    var second = locks.lock(bytes("lock"), secondLease);
    until(() -> under("lock/").size() == 2);
    var third = locks.lock(bytes("lock"), grant(600));
    until(() -> under("lock/").size() == 3);
    same(second.isDone(), false);
    get(locks.unlock(first));
    same(get(second).getKey(), bytes("lock/" + Long.toHexString(secondLease)));
    same(third.isDone(), false);
    get(client.getLeaseClient().revoke(secondLease));
    get(locks.unlock(get(third).getKey()));
    same(under("lock/"), List.of());
  }

  private void election() throws Exception {
    Election elections = client.getElectionClient();
    ByteSequence name = bytes("chief");
    same(failure(elections.leader(name)).getClass(), NoLeaderException.class);
    LeaderKey first = get(elections.campaign(name, grant(600), bytes("one"))).getLeader();
    Observed observed = new Observed(new LinkedBlockingQueue<>());
    elections.observe(name, observed);
    same(take(observed.values), "one");
    var second = elections.campaign(name, grant(600), bytes("two"));
    get(elections.proclaim(first, bytes("still one")));
    same(take(observed.values), "still one");
    get(elections.resign(first));
    get(second);
    same(take(observed.values), "two");
    same(get(elections.leader(name)).getKv().getValue(), bytes("two"));
    same(failure(elections.proclaim(first, bytes("late"))).getClass(), NotLeaderException.class);
  }

  private void maintenance() throws Exception {
    var maintenance = client.getMaintenanceClient();
    Map<Long, String> members = new LinkedHashMap<>();
    for (var each : get(client.getClusterClient().listMember()).getMembers()) {
      members.put(each.getId(), each.getClientURIs().stream().map(URI::toString).findAny().get());
    }
    same(members.values().stream().sorted().toList(), endpoints);
    same(get(maintenance.listAlarms()).getAlarms(), List.of());
    long revision = put("hashed", "1");
    List<Integer> hashes = new ArrayList<>();
    for (String each : endpoints) {
      until(() -> get(maintenance.statusMember(each)).getHeader().getRevision() >= revision);
      hashes.add(get(maintenance.hashKV(each, revision)).getHash());
    }
    same(hashes.stream().distinct().count(), 1L);
    long leader = get(maintenance.statusMember(endpoints.getFirst())).getLeader();
    long next = members.keySet().stream().filter(id -> id != leader).findAny().orElse(leader);
    try (Client atLeader = Client.builder().endpoints(members.get(leader)).build()) {
      get(atLeader.getMaintenanceClient().moveLeader(next));
    }
    until(() -> get(maintenance.statusMember(members.get(next))).getLeader() == next);
  }

  private void failover() throws Exception {
    long lease = grant(600);
    ByteSequence held = get(client.getLockClient().lock(bytes("held"), lease)).getKey();
    try (Watching watching = new Watching("failover/", put("failover/before", "1"))) {
      same(watching.next(), "PUT failover/before=1");
      IO.println("kill the leader");
      IO.readln();
      put("failover/after", "2");
      same(watching.next(), "PUT failover/after=2");
    }
    same(get(client.getLeaseClient().keepAliveOnce(lease)).getTTL(), 600L);
    same(get(client.getLockClient().lock(bytes("held"), lease)).getKey(), held);
  }

  /** A watch of a prefix, whose events are queued as text. */
  private final class Watching implements AutoCloseable {
    private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    private final Watch.Watcher watcher;

    Watching(String prefix, long revision) {
      var option = WatchOption.builder().isPrefix(true).withRevision(revision).withPrevKV(true);
      watcher = client.getWatchClient().watch(bytes(prefix), option.build(), this::add);
    }

    private void add(WatchResponse response) {
      if (response.isProgressNotify()) {
        seen.add("progress " + response.getHeader().getRevision());
      }
      for (WatchEvent event : response.getEvents()) {
        KeyValue before = event.getPrevKV();
        String was = before.getVersion() == 0 ? "" : " was " + before.getValue();
        seen.add(event.getEventType() + " " + text(event.getKeyValue()) + was);
      }
    }

    String next() throws InterruptedException {
      return take(seen);
    }

    @Override
    public void close() {
      watcher.close();
    }
  }

  private record Observed(BlockingQueue<String> values) implements Election.Listener {
    @Override
    public void onNext(LeaderResponse response) {
      values.add(response.getKv().getValue().toString());
    }

    @Override
    public void onError(Throwable failure) {
      values.add(failure.toString());
    }

    @Override
    public void onCompleted() {
      values.add("the end");
    }
  }

  private long put(String key, String value) throws Exception {
    return get(kv.put(bytes(key), bytes(value))).getHeader().getRevision();
  }

  private List<String> under(String prefix) throws Exception {
    return texts(get(kv.get(bytes(prefix), PREFIX)).getKvs());
  }

  private long grant(long seconds) throws Exception {
    return get(client.getLeaseClient().grant(seconds)).getID();
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }

  private static String text(KeyValue pair) {
    return pair.getKey() + "=" + pair.getValue();
  }

  private static List<String> texts(List<KeyValue> pairs) {
    return pairs.stream().map(JetcdChecks::text).toList();
  }

  private static <T> T get(Future<T> call) throws Exception {
    return call.get(SECONDS_MAX, SECONDS);
  }

  private static <T> T take(BlockingQueue<T> queue) throws InterruptedException {
    return Objects.requireNonNull(queue.poll(SECONDS_MAX, SECONDS), "nothing arrived");
  }

  private static Throwable failure(Future<?> call) throws Exception {
    try {
      throw new AssertionError("no failure, but " + get(call));
    } catch (ExecutionException e) {
      return e.getCause();
    }
  }

  private static void until(Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + SECONDS.toNanos(SECONDS_MAX);
    while (!condition.call()) {
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError("not within " + SECONDS_MAX + " s");
      }
      Thread.sleep(50);
    }
  }

  private static void same(Object found, Object wanted) {
    if (!Objects.equals(found, wanted)) {
      throw new AssertionError(found + " instead of " + wanted);
    }
  }
}
