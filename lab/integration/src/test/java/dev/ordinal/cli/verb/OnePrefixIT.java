package dev.ordinal.cli.verb;

import static dev.ordinal.client.admin.AccessRule.Right.SUBSCRIBE;
import static dev.ordinal.client.admin.AccessRule.Right.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.cli.OrdinalMain;
import dev.ordinal.client.Affinity;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.ConditionalTransaction;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Guard;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Lock;
import dev.ordinal.client.MachineDemand;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.Mode;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.PlacementWait;
import dev.ordinal.client.Placer;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Step;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Timeline;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.TransactionId;
import dev.ordinal.client.TransactionView;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.AccessControl;
import dev.ordinal.client.admin.Admin;
import dev.ordinal.client.admin.JournalRange;
import dev.ordinal.client.admin.Membership;
import dev.ordinal.client.admin.Retention;
import dev.ordinal.common.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Rights on one prefix are enough for every verb and every call of the client under that prefix. A
 * new verb or method fails these tests until they use it, or list it as one for administrators.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OnePrefixIT {
  private static final Key KEY = Key.of("app/a");
  private static final Key POOL = Key.of("app/pool");
  private static final Value VALUE = Value.of("1");
  private static final List<Key> PREFIXES = List.of(Key.of("app/"));
  private static final Transaction PUT = Transaction.blind().put(KEY, VALUE).build();
  private static final Duration LONG = Duration.ofHours(1);

  private static final List<Class<?>> API =
      List.of(
          OrdinalClient.class,
          Snapshot.class,
          TransactionView.class,
          Mirror.class,
          PoolWatch.class,
          Placer.class,
          Subscription.class,
          Lease.class,
          Lock.class,
          Admin.class,
          Retention.class,
          Timeline.class,
          AccessControl.class,
          Membership.class);

  /** These concern the whole store, or its rules. Each is the beginning of a name. */
  private static final List<String> METHODS_OF_ADMINISTRATORS =
      List.of(
          "Membership.",
          "AccessControl.change(",
          "AccessControl.force(",
          "AccessControl.revoke(",
          "Retention.setPolicy(",
          "Retention.setQuota(",
          "Retention.moveFloor(",
          "Retention.hold(",
          "Retention.release(");

  private static final List<String> VERBS_OF_ADMINISTRATORS =
      List.of(
          "member",
          "journal hold",
          "journal release",
          "access grant",
          "access revoke",
          "access on",
          "access off",
          "access key");

  @TempDir private static Path folder;
  private static StoreWithRules store;

  @BeforeAll
  static void start() {
    store = new StoreWithRules(folder);
    store.grant("app", "app/", WRITE, SUBSCRIBE);
  }

  @AfterAll
  static void stop() {
    store.close();
  }

  @Test
  void everyVerbWorks() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("txn.json"),
            "{\"groups\": [{\"operations\": [{\"key\": \"app/v/t\", \"put\": \"1\"}]}]}");
    Path machine =
        Files.writeString(
            folder.resolve("machine.json"),
            """
            {"groups": [{"operations": [{"key": "app/node/v", "createPool": {"cpu": 1}}]}]}\
            """);
    OrderId before = store.administrator().snapshot().order();
    List<String> commands =
        List.of(
            "put app/v/a 1 --if-unchanged-since=" + before.value(),
            "put app/v/b 2",
            "get app/v/a app/v/b",
            "get app/v/a --latest",
            "scan --prefix=app/",
            "scan app/v/a app/v/z --json",
            "pools app/",
            "pools app/ --allocations --rows=app/",
            "txn " + file,
            "txn " + machine,
            "place app/placed --size=cpu=1 --machines=app/node/ --under=app/run/{name}/",
            "waiting app/",
            "watch app/ --count=0",
            "watch app/ --count=3 --after=" + before.value(),
            "journal --prefix=app/",
            "journal --prefix=app/ --after=0",
            "journal floor",
            "journal retention",
            "journal quota",
            "delete app/v/a --if-exists",
            "delete --prefix=app/v/",
            "diff %s latest app/".formatted(before),
            "revert app/v/ --to=" + before,
            "export app/",
            "import "
                + Files.writeString(folder.resolve("rows"), "{\"key\":\"app/v/i\",\"value\":\"\"}"),
            "status",
            "access list",
            "access show app");
    assertThat(commands)
        .allSatisfy(words -> {
          StoreWithRules.Result result = store.run("app", words);
          assertThat(result.code()).as("%s: %s", words, result.text()).isZero();
          assertThat(result.text()).doesNotContain("is refused", "ordinal.access/");
        });
    assertThat(storeVerbs(OrdinalMain.commandLine().getCommandSpec()))
        .filteredOn(verb -> VERBS_OF_ADMINISTRATORS.stream().noneMatch(verb::startsWith))
        .contains("get", "journal floor")
        .filteredOn(verb -> commands.stream().noneMatch(words -> words.startsWith(verb)))
        .as("verbs that this test does not run")
        .isEmpty();
  }

  private static Stream<String> storeVerbs(CommandSpec command) {
    Stream<String> own =
        command.optionsMap().containsKey("--addresses")
            ? Stream.of(command.qualifiedName().substring("ordinal ".length()))
            : Stream.empty();
    return Stream.concat(
        own,
        command.subcommands().values().stream().flatMap(verb -> storeVerbs(verb.getCommandSpec())));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyCallWorks(boolean unary) throws InterruptedException {
    CallRecorder calls = new CallRecorder(API);
    try (OrdinalClient client =
        calls.of(OrdinalClient.class, store.as("app").unary(unary).build())) {
      commits(client);
      reads(client);
      transacts(client, calls);
      follows(client);
      places(client);
      leases(client);
      locks(client);
      asksAboutTheStore(client);
      assertThat(client.host()).isSameAs(Host.system());
    }
    Set<String> missing = new TreeSet<>(calls.notCalled());
    missing.removeIf(method -> METHODS_OF_ADMINISTRATORS.stream().anyMatch(method::startsWith));
    assertThat(missing).as("methods that this test does not call").isEmpty();
  }

  private static void commits(OrdinalClient client) {
    client.commit(Transaction.blind().deleteRange(KeyRange.prefix("app/")).build()).orThrow();
    client.commitAsync(PUT).join().orThrow();
    Transaction reading = Transaction.reading(client.snapshot()).read(KEY).put(KEY, VALUE).build();
    client.commit(reading).orThrow();
    assertThat(client.attemptAsync(reading).join().outcome()).isInstanceOf(Outcome.Refused.class);
    client
        .commit(Transaction.reading(client.snapshot()).mode(Mode.JOURNAL).put(KEY, VALUE).build())
        .orThrow();
    client.commit(Transaction.afterPrevious().put(KEY, VALUE).build()).orThrow();
    client.commit(Transaction.blind().withoutSession().put(KEY, VALUE).build()).orThrow();
    ConditionalTransaction steps = ConditionalTransaction.of(Step.setValue(KEY, VALUE));
    assertThat(client.evaluate(steps).outcome()).isInstanceOf(Outcome.Committed.class);
    assertThat(client.evaluateAsync(steps).join().outcome()).isInstanceOf(Outcome.Committed.class);
  }

  private static void reads(OrdinalClient client) {
    OrderId now = client.snapshot().order();
    for (Consistency consistency :
        List.of(
            Consistency.linearizable(),
            Consistency.latest(),
            Consistency.bounded(LONG),
            Consistency.at(now))) {
      readsAll(client.snapshot(consistency));
    }
    Snapshot snapshot = client.snapshot();
    assertThat(snapshot.getAsync(KEY).join()).isPresent();
    assertThat(snapshot.getAllAsync(List.of(KEY)).join()).containsKey(KEY);

    assertThat(snapshot.scan(KeyRange.prefix("app/"), 1)).isNotEmpty();

    assertThat(snapshot.count(KeyRange.prefix("app/"))).isPositive();
    try (Mirror partial = client.mirrorExcept(Key.of("app/"), Key.of("app/~"))) {
      client.transact(partial, OnePrefixIT::readsAll).orThrow();
    }
  }

  /** Asks for the order ID first, when no read has told it yet. */
  private static boolean readsAll(ReadView view) {
    assertThat(view.order()).isNotEqualTo(OrderId.NONE);
    assertThat(view.history()).isNotNull();
    assertThat(view.get(KEY)).isPresent();
    assertThat(view.getAll(List.of(KEY))).containsKey(KEY);
    assertThat(view.scan(KeyRange.prefix("app/"))).isNotEmpty();
    return true;
  }

  private static void transacts(OrdinalClient client, CallRecorder calls) {
    Key counter = Key.of("app/counter");
    client
        .commit(
            Transaction.blind()
                .createCounter(counter, new Counter(0, 0, 9))
                .createPool(POOL, Amounts.of("cpu", 1))
                .build())
        .orThrow();
    Lease lease = client.leaseFor(LONG);
    client
        .transact(view -> writesAll(calls.of(TransactionView.class, view), counter, lease))
        .orThrow();
    client.transact(view -> readsAll(calls.of(TransactionView.class, view))).orThrow();
    client.transactAsync(view -> writesAll(view, counter, lease)).join().orThrow();
    assertThat(client.holders(POOL, KeyRange.prefix("app/"))).hasSize(1);
    client.transactAsync(OnePrefixIT::readsAll, Runnable::run).join().orThrow();
    try (Mirror mirror = client.mirror(PREFIXES)) {
      client.transact(mirror, OnePrefixIT::readsAll).orThrow();
      client.transact(mirror, view -> writesAll(view, counter, lease)).orThrow();
    }
    lease.close();
  }

  private static boolean writesAll(TransactionView view, Key counter, Lease lease) {
    view.allowReadsOfOldState();
    view.put(KEY, VALUE);
    view.delete(Key.of("app/gone"));
    view.deleteRange(KeyRange.prefix("app/old/"));
    view.add(counter, 1);
    Key task = Key.of("app/task");
    Demand demand = Demand.of(Amounts.of("cpu", 1), POOL);
    view.deleteHolders(POOL, KeyRange.prefix("app/"));
    view.setCapacity(POOL, "cpu", 1);
    view.allocate(task, VALUE, Tenure.limited(LONG), demand);

    view.allocate(task, VALUE, demand);
    view.reallocate(task, demand);
    view.reallocate(task, KeyRange.prefix(POOL), demand);
    view.update(task, VALUE);
    view.put(Key.of("app/hint"), VALUE, Tenure.limited(LONG));
    view.extend(Key.of("app/hint"), LONG);
    view.operation(Operation.delete(Key.of("app/gone")));
    Key spare = Key.of("app/spare");
    view.createPool(spare, Amounts.NONE);
    view.delete(spare);
    view.createPool(spare, Amounts.NONE, Map.of("zone", "b"));
    view.resizePool(spare, Amounts.of("cpu", 1));
    view.labelPool(spare, Map.of("zone", "a"));
    view.unlabelPool(spare, "zone");
    view.closePool(spare);
    view.openPool(spare);
    view.delete(spare);
    Key stock = Key.of("app/stock");
    view.createCounter(stock, new Counter(0, 0, 1));
    view.setBounds(stock, 0, 2);
    view.claim(stock, 1, lease);
    view.confirm(stock, 1, lease);
    view.delete(stock);
    view.require(Guard.counterAtLeast(counter, 0));
    view.label("why", "test");
    return true;
  }

  private static void follows(OrdinalClient client) {
    Snapshot before = client.snapshot();
    OrderId start = before.order();
    OrderId written = client.commit(PUT).orThrow().order();
    try (Mirror mirror = client.mirror(PREFIXES)) {
      CompletableFuture<Object> event = new CompletableFuture<>();
      mirror.preferLeader();
      mirror.listen(event::complete);
      mirror.listenForRefusals(event::completeExceptionally);
      readsAll(mirror.awaitLoaded().join());
      readsAll(mirror.awaitCurrent().join());
      readsAll(mirror.awaitOrder(written).join());
      readsAll(mirror.view());
      readsAll(mirror.peek());
      assertThat(event.join()).isNotNull();
    }
    try (PoolWatch watch = client.watchPools(PREFIXES);
        PoolWatch delayed = client.watchPools(PREFIXES, Duration.ofSeconds(1))) {
      assertThat(watch.awaitOrder(written).join().order().isBefore(written)).isFalse();
      assertThat(delayed.awaitCurrent().join().pools()).isEqualTo(watch.view().pools());
      assertThat(watch.peek().pools()).isEqualTo(watch.view().pools());
    }
    CompletableFuture<JournalRecord> ofKeys = new CompletableFuture<>();
    try (Mirror keys = client.mirrorKeys(PREFIXES);
        Subscription _ =
            client.subscribeKeys(before.history(), start, PREFIXES, ofKeys::complete)) {
      readsAll(keys.awaitOrder(written).join());
      assertThat(ofKeys.join().order()).isEqualTo(written);
    }
    CompletableFuture<JournalRecord> first = new CompletableFuture<>();
    CompletableFuture<JournalRecord> second = new CompletableFuture<>();
    try (Subscription _ = client.subscribe(start, PREFIXES, first::complete);
        Subscription _ = client.subscribe(before.history(), start, PREFIXES, second::complete)) {
      assertThat(second.join().order()).isEqualTo(written);
      JournalRecord.Author author = first.join().author();
      TransactionId id = new TransactionId(author.session(), author.sequence());
      assertThat(client.queryOutcome(id)).isPresent();
      assertThat(client.queryEvaluation(id)).isPresent();
      assertThat(client.queryOutcomeAsync(id).join()).isPresent();
    }
  }

  private static void places(OrdinalClient client) {
    Amounts size = Amounts.of("cpu", 1);
    Key first = Key.of("app/first");
    client.commit(Transaction.blind().createPool(Key.of("app/node/1"), size).build()).orThrow();
    try (Placer placer = client.placer(List.of(Key.of("app/node/")))) {
      PlacementRequest task = PlacementRequest.of(first, VALUE, size);
      assertThat(placer.place(task.where(_ -> true)).join().isPlaced()).isTrue();
      assertThat(placer.place(task, PlacementWait.NONE).join().exists()).isTrue();
      assertThat(placer.placeGang(List.of(task), PlacementWait.NONE).join().exists()).isTrue();
      PlacementRequest second =
          PlacementRequest.of(Key.of("app/second"), VALUE, size)
              .alsoOnMachine(MachineDemand.names("app/port/{name}"))
              .under("app/run/{name}/");
      PlacementWait wait = PlacementWait.upTo(LONG).reserving(Key.of("app/reserved/"));
      var waiting = placer.placeGang(List.of(second), Affinity.sameMachine(), wait);
      await().until(() -> client.snapshot().get(Key.of("app/reserved/app/second")).isPresent());
      assertThat(client.admin().waitingCalls(PREFIXES.getFirst(), 1).total()).isOne();
      assertThat(placer.pending()).isOne();
      client.commit(Transaction.blind().delete(first).build()).orThrow();
      assertThat(waiting.join().isPlaced()).isTrue();
    }
  }

  private static void leases(OrdinalClient client) {
    Key room = Key.of("app/room");
    Key member = Key.of("app/member");
    client.commit(Transaction.blind().createCounter(room, new Counter(8, 0, 8)).build()).orThrow();
    for (Lease lease :
        List.of(
            client.lease(LONG),
            client.leaseAsync(LONG).join(),
            client.leaseFor(LONG),
            client.leaseForAsync(LONG).join())) {
      Transaction.Builder use = Transaction.blind().require(lease.guard());
      client
          .commit(use.put(member, VALUE, Tenure.leased(lease)).claim(room, -2, lease).build())
          .orThrow();
      client.commit(Transaction.blind().confirm(room, -1, lease).build()).orThrow();
      assertThat(lease.isHeld()).isTrue();
      assertThat(lease.ttl()).isEqualTo(LONG);
      lease.close();
      assertThat(lease.lost()).isDone();
      assertThat(client.snapshot().get(member)).as("lease %d is revoked", lease.id()).isEmpty();
    }
  }

  private static void locks(OrdinalClient client) throws InterruptedException {
    Key key = Key.of("app/lock");
    try (Lease lease = client.lease(LONG)) {
      usesAndReleases(client, client.lock(key, lease, Duration.ZERO));
      Lock first = client.lock(key, lease);
      CompletableFuture<Lock> waiting = client.lockAsync(key, lease);
      usesAndReleases(client, first);
      usesAndReleases(client, waiting.join());
      Lock leader = client.campaign(key, VALUE, lease);
      CompletableFuture<Lock> candidate = client.campaignAsync(key, VALUE, lease);
      usesAndReleases(client, leader);
      usesAndReleases(client, candidate.join());
      Key longest = Key.of("app/" + "x".repeat(Key.BYTES_MAX - "app/".length()));
      usesAndReleases(client, client.campaign(longest, VALUE, lease));
    }
  }

  private static void usesAndReleases(OrdinalClient client, Lock lock) {
    assertThat(lock.isHeld() && lock.lease().isHeld()).isTrue();
    assertThat(client.snapshot().get(lock.key()))
        .hasValueSatisfying(row -> {
          assertThat(row.value()).isEqualTo(lock.value());
          assertThat(row.modifiedAt()).isEqualTo(lock.token());
        });
    Transaction guarded = lock.guards(Transaction.blind()).put(KEY, VALUE).build();
    client.commit(guarded).orThrow();
    lock.close();
    assertThat(lock.lost()).isDone();
    assertThat(client.commit(guarded)).isInstanceOf(Outcome.Refused.class);
  }

  private static void asksAboutTheStore(OrdinalClient client) {
    OrderId last = client.timeline().retained().latest().order();
    assertThat(client.timeline().at(last)).isEqualTo(client.timeline().at(Instant.MAX));
    client
        .admin()
        .read(new JournalRange(OrderId.of(last.value() - 1), last, PREFIXES), LONG, _ -> {});
    String address = client.addresses().getFirst();
    OrderId current = client.admin().status(address).current();
    assertThat(client.admin().status(address, current).node()).isEqualTo(1);
    assertThat(client.admin().retention().status().node()).isEqualTo(1);
    assertThat(client.admin().retention().status(address).node()).isEqualTo(1);

    assertThat(client.admin().access().rules().identity()).isEqualTo("app");
    assertThat(client.figures()).isNotNull();
    assertThat(client.admin().status(address).commitTimes().total()).isPositive();
    try (Lease own = client.lease(LONG)) {
      assertThat(client.admin().leases().describe(own.id()).orElseThrow().ttl()).isEqualTo(LONG);
    }
    assertThatThrownBy(client.admin().leases()::ids).hasMessageContaining("may not administer");
    assertThatThrownBy(client.admin().membership()::list)
        .hasMessageContaining("may not administer");
  }

  @Test
  void theRightToSubscribeIsEnoughForAMirrorAndAWatch() {
    store.grant("watcher", "app/", SUBSCRIBE);
    OrderId written = store.administrator().commit(PUT).orThrow().order();
    try (OrdinalClient client = store.as("watcher").build()) {
      assertThat(client.mirror(PREFIXES).awaitCurrent().join().order().isBefore(written)).isFalse();
      assertThat(client.watchPools(PREFIXES).awaitCurrent().join().order())
          .isGreaterThanOrEqualTo(written);
    }
  }

  @Test
  void theKeyThatIsReadForAnOrderIdShowsItsRowOnlyToThoseWhoMayReadIt() {
    Key probe = Key.of(new byte[1]);
    store
        .administrator()
        .commit(Transaction.blind().put(probe, VALUE).put(KEY, VALUE).build())
        .orThrow();
    assertThat(store.administrator().snapshot().get(probe)).isPresent();
    try (OrdinalClient client = store.as("app").build();
        OrdinalClient stranger = store.as("stranger").build()) {
      assertThat(client.snapshot().get(probe)).isEmpty();
      assertThat(client.snapshot().getAll(List.of(probe, KEY))).containsOnlyKeys(KEY);
      assertThatThrownBy(() -> client.snapshot().scan(KeyRange.between(probe, KEY)).toList())
          .hasMessageContaining("may not read");
      assertThatThrownBy(() -> stranger.snapshot().order()).hasMessageContaining("is refused");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ordinal/campaign/0123456789abcdef/other/leader",
        "ordinal/campaign/0123456789abcdef",
        "ordinal/campaign/0123456789abcdef-app/leader",
        "ordinal/campaigx/0123456789abcdef/app/leader"
      })
  void theRowsOfOtherElectionsAreRefused(String key) {
    try (OrdinalClient client = store.as("app").build()) {
      assertThat(client.commit(Transaction.blind().delete(Key.of(key)).build()))
          .isInstanceOf(Outcome.Invalid.class);
    }
  }

  @Test
  void aRangeThatBeginsAtAnOwnElectionIsRefused() {
    KeyRange range =
        KeyRange.between(
            Key.of("ordinal/campaign/0000000000000000/app/a"), Key.of("ordinal/campaign0"));
    try (OrdinalClient client = store.as("app").build()) {
      assertThat(client.commit(Transaction.blind().deleteRange(range).build()))
          .isInstanceOf(Outcome.Invalid.class);
    }
  }
}
