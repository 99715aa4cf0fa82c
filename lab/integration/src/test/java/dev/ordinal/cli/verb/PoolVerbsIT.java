package dev.ordinal.cli.verb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Allocation;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.AccessRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verbs on resource pools, and the rights that pools need. */
@Tag("store")
class PoolVerbsIT {
  private static final Key A = Key.of("p/node/a");
  private static final Key B = Key.of("p/node/b");
  private static final Key TASK = Key.of("p/task/1");
  private static final Key OTHER = Key.of("p/task/2");
  private static final Value WEB = Value.of("web");

  @TempDir private static Path folder;
  private static StoreWithRules store;
  private static OrdinalClient client;

  @BeforeAll
  static void start() {
    store = new StoreWithRules(folder);
    client = store.administrator();
  }

  @AfterAll
  static void stop() {
    store.close();
  }

  @BeforeEach
  void createPools() {
    run("delete --all");
    commit(Transaction.blind().createPool(A, cpu(4)).createPool(B, cpu(4)));
  }

  @Test
  void aTransactionNamesItsPoolsAndEveryViewShowsThem() throws IOException {
    OrderId before = client.snapshot().order();
    String place =
        "{'key':'%s','put':'web','allocate':[{'amounts':{'cpu':3},'pools':['%s','%s']}]}";

    assertThat(run(txn(place.formatted(TASK, A, B))))
        .contains("p/task/1 is allocated from p/node/a");
    assertThat(run(txn(place.formatted(OTHER, A, B)) + " --json"))
        .contains(json("'placements':[{'key':{'text':'p/task/2'},'pools':[{'text':'p/node/b'}]}]"));
    String third = txn(place.formatted("p/task/3", A, B));
    assertThat(refused(third)).contains("only 1 is free in p/node/a");
    assertThat(refused(third + " --json"))
        .contains(json("'kind':'pool-exhausted'"), json("'dimension':'cpu'"));
    assertThat(refused("put p/node/a x")).contains("p/node/a is a pool");
    assertThat(refused("delete --prefix p/node/")).contains("p/node/a is still allocated");
    for (String view :
        List.of(
            "get p/node/a p/task/1",
            "scan --prefix p/",
            "journal --after " + before,
            "watch p/ --count 1 --after " + before,
            "diff %s latest".formatted(before))) {
      assertThat(run(view))
          .contains("cpu=3/4 allocations=1  (pool)", "web  (holds cpu=3 of p/node/a)");
      assertThat(run(view + " --json"))
          .contains(
              json("'pool':{'capacity':{'cpu':4},'used':{'cpu':3},'allocations':1,"),
              json("'allocations':[{'pool':{'text':'p/node/a'},'amounts':{'cpu':3}}]"));
    }
  }

  @Test
  void aValueOfTheWrongTypeChangesNothing() throws IOException {
    OrderId before = commit(place(TASK, 4, A));
    String stale = "{'readOrder':'','groups':[{'operations':[{'key':'p/task/1','put':'x'}]}]}";

    assertThat(endingWith(2, "txn " + Files.writeString(folder.resolve("stale"), json(stale))))
        .contains("readOrder must be a whole number, but is \"\"");
    endingWith(2, txn("{'key':'p/node/a','setCapacity':{'dimension':'cpu','amount':''}}"));
    endingWith(2, txn("{'key':'p/node/a','deleteHolders':true}"));
    assertThat(client.snapshot().order()).isEqualTo(before);
    assertThat(run(txn("{'key':'p/node/a','setCapacity':{'dimension':'CPU','amount':1}}")))
        .contains("p/node/a has the dimension cpu; setCapacity of CPU");
  }

  @Test
  void anOperatorShrinksInspectsAndClearsAMachine() throws IOException {
    commit(place(TASK, 3, A));
    run(txn("{'key':'p/node/a','setCapacity':{'dimension':'cpu','amount':2}}"));
    String both = "{'amounts':{'cpu':4},'pools':['p/node/a','p/node/b'],'distinct':2,'forced':%s}";
    String move = "{'key':'p/task/1','reallocate':[" + both + "]}";
    assertThat(refused(txn(move.formatted(false)) + " --json"))
        .contains(json("'unmet':{'row':{'text':'p/task/1'},'demand':0,"), json("'exhausted':1"));
    run(txn(move.formatted(true) + ",{'key':'p/task/1','update':'db'}"));

    assertThat(run("get p/task/1")).contains("db  (holds");
    assertThat(run("pools p/").lines().skip(1))
        .containsExactly(
            "p/node/a  open,overcommitted            1  cpu           4         0         2",
            "p/node/b  open                          1  cpu           4         0         4");
    assertThat(run("pools p/ --json")).contains(json("'capacity':{'cpu':2},'used':{'cpu':4}"));
    assertThat(run("pools p/node/a --allocations").lines())
        .containsExactly("POOL      ROW       AMOUNTS", "p/node/a  p/task/1  cpu=4");
    assertThat(run("pools p/ --allocations --rows q/")).contains("no allocations");
    assertThat(refused("delete p/node/a --json")).contains(json("'holders':[{'text':'p/task/1'}]"));
    run(txn("{'key':'p/node/a','deleteHolders':'p/task/'},{'key':'p/node/a','delete':true}"));
    assertThat(rows("p/")).containsOnlyKeys(B);
  }

  @Test
  void labelsAreSetShownAndReverted() throws IOException {
    run(txn("{'key':'p/c','createPool':{'cpu':4,'gpu':1},'labels':{'zone':'a','spot':'yes'}}"));
    OrderId then = client.snapshot().order();
    run(txn("{'key':'p/c','labelPool':{'rack':'7'}},{'key':'p/c','unlabelPool':['spot']}"));

    assertThat(run("pools p/c").lines())
        .containsExactly(
            "POOL  STATE  ALLOCATIONS  DIMENSION  USED  RESERVED  CAPACITY  LABELS",
            "p/c   open             0  cpu           0         0         4  rack=7,zone=a",
            "p/c   open             0  gpu           0         0         1");
    assertThat(run("get p/c --json")).contains(json("'labels':{'rack':'7','zone':'a'}"));
    assertThat(run("diff %s latest".formatted(then))).contains("label:spot:yes", "label:rack:7");
    assertThat(run("revert p/ --to " + then)).contains("1 changed");
    assertThat(row(Key.of("p/c")).pool().labels()).isEqualTo(Map.of("zone", "a", "spot", "yes"));
  }

  @Test
  void anImportExchangesAllLabelsOfMorePoolsThanOneTransactionCanLabel() throws IOException {
    for (String name : List.of("old", "new")) {
      String labels = labels(name, Pool.LABELS_MAX);
      Stream<String> pools =
          IntStream.range(0, 1_100).mapToObj(i -> labelledPool("q/" + i, labels));
      run("import " + Files.write(folder.resolve(name), pools.toList()));
    }

    assertThat(rows("q/").values()).hasSize(1_100).allMatch(row -> row.contains("label:new31:v"));
    List<String> invalid =
        List.of(
            labelledPool("r/a", labels("n", Pool.LABELS_MAX + 1)),
            labelledPool("r/b", "'zone':1"),
            labelledPool("r/c", "'zone':'a b'"));
    assertThat(endingWith(2, "import " + Files.write(folder.resolve("invalid"), invalid)))
        .contains("r/a has 33 labels", "line 2: 'labels' must be", "line 3: the value of the");
  }

  private static String labels(String name, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> "'" + name + i + "':'v'")
        .collect(Collectors.joining(","));
  }

  private static String labelledPool(String key, String labels) {
    return json("{'key':'%s','pool':{'capacity':{},'labels':{%s}}}".formatted(key, labels));
  }

  @Test
  void theRightToAllocateIsGrantedShownAndRevoked() {
    run("access grant team --allocate p/node/ --write p/task/ --to team");
    assertThat(run("access show team")).containsPattern("team +allocate +p/node/");
    try (OrdinalClient team = store.as("team").build()) {
      team.commit(place(TASK, 1, A).build()).orThrow();
      assertThat(team.commit(Transaction.blind().resizePool(A, cpu(400)).build()))
          .isInstanceOf(Outcome.Invalid.class);
      assertThat(store.run("team", "pools p/node/ --allocations --rows p/task/ --json").text())
          .contains(json("'row':{'text':'p/task/1'},'amounts':{'cpu':1}"));
      run("access revoke team --allocate p/node/");
      assertThat(team.commit(place(OTHER, 1, A).build())).isInstanceOf(Outcome.Invalid.class);
    }
  }

  @Test
  void anImportNamesEveryInvalidLineBeforeItWrites() throws IOException {
    Path invalid = afterManyKeys(poolOfBytes(2_049), "{'key':'q/b','pool':{'capacity':{'x':-1}}}");
    for (String command : List.of("import --dry-run ", "import ")) {
      assertThat(endingWith(2, command + invalid))
          .contains("line 5001: q/", "2,049 bytes", "line 5002: ");
    }
    String orphan = "{'key':'q/t','value':'','allocations':[{'pool':'gone','amounts':{}}]}";
    String second = "{'key':'q/u','value':'','allocations':[{'pool':'lost','amounts':{}}]}";
    assertThat(refused("import " + afterManyKeys(orphan, second)))
        .contains("q/t needs the pool gone", "q/u needs the pool lost");
    assertThat(rows("q/")).isEmpty();

    assertThat(run("import " + afterManyKeys(poolOfBytes(2_048)))).contains("5,001 added");
  }

  /** Eight GPUs that are named by their IDs, under a key that fills the remaining bytes. */
  private static String poolOfBytes(int bytes) {
    String gpus =
        IntStream.range(0, 8)
            .mapToObj(
                "'example.com/GPU-0000000%s-1111-2222-3333-444455556666.milli':1000"::formatted)
            .collect(Collectors.joining(","));
    String key = "q/" + "n".repeat(bytes - 2 - gpus.replace("'", "").length());
    return "{'key':'%s','pool':{'capacity':{%s}}}".formatted(key, gpus);
  }

  /** A file with more plain keys than one transaction writes, and then {@code last}. */
  private static Path afterManyKeys(String... last) throws IOException {
    Stream<String> plain =
        IntStream.range(0, 5_000).mapToObj("{'key':'q/%s','value':''}"::formatted);
    return Files.write(
        folder.resolve("many"),
        Stream.concat(plain, Stream.of(last)).map(PoolVerbsIT::json).toList());
  }

  @Test
  void aForcedRowReturnsOnlyTogetherWithItsPool() throws IOException {
    OrderId then = commit(Transaction.blind().allocate(TASK, WEB, Demand.of(cpu(9), A).forced()));
    for (String undo : List.of("revert p/ --to " + then, "import " + export("p/"))) {
      commit(Transaction.blind().delete(TASK));
      assertThat(refused("revert p/task/ --to " + then)).contains("would use 9 of cpu");
      run(undo);
      assertThat(row(A).pool()).hasToString("cpu=9/4 allocations=1");
    }
  }

  @Test
  void rowsAreExchangedInAnOvercommittedPoolThatLooksUnchanged() {
    Demand forced = Demand.of(cpu(9), A).forced();
    OrderId then = commit(Transaction.blind().allocate(TASK, WEB, forced));
    commit(Transaction.blind().delete(TASK).allocate(OTHER, WEB, forced));

    assertThat(run("revert p/ --to " + then)).contains("1 added, 0 changed, 1 deleted");
  }

  @Test
  void rowsThatHoldManyLargePoolsAreDeletedAndRevertedInSteps() {
    Amounts large =
        Amounts.of(
            IntStream.range(0, 30)
                .boxed()
                .collect(Collectors.toMap(i -> "d".repeat(60) + i, _ -> 1L)));
    for (int task = 0; task < 80; task++) {
      List<Key> pools =
          IntStream.range(32 * task, 32 * task + 32).mapToObj(i -> Key.of("p/gpu/" + i)).toList();
      Transaction.Builder each = Transaction.blind();
      pools.forEach(pool -> each.createPool(pool, large));
      commit(each.allocate(Key.of("p/task/" + task), WEB, Demand.of(cpu(0), pools).distinct(32)));
    }
    OrderId then = client.snapshot().order();
    Map<Key, String> expected = rows("p/task/");

    assertThat(run("delete --prefix p/task/ --timeout 120")).contains("in steps");
    run("revert p/task/ --timeout 120 --to " + then);

    assertThat(rows("p/task/")).isEqualTo(expected);
  }

  @Test
  void aTransactionChangesPools() throws IOException {
    run(txn("{'key':'c','createPool':{'gpu':1}},{'key':'c','closePool':true}"));
    assertThat(run("get c")).contains("gpu=0/1 allocations=0 closed");
    run(txn("{'key':'c','resizePool':{'gpu':2}},{'key':'c','openPool':true}"));
    assertThat(run("get c")).contains("gpu=0/2 allocations=0  (pool)");
    assertThat(store.run("boss", txn("{'key':'c','delete':true,'allocate':[]}")).text())
        .contains("needs the row's value");
    run(txn("{'key':'v','put':'x  (pool)'}"));
    assertThat(run("get v")).doesNotContain("  (pool)");
  }

  @Test
  void allocatingNeedsARightOnEachCandidateAndFreeingNeedsNone() {
    store.grant("app", "p/task/", AccessRule.Right.WRITE);
    store.grant("app", A.text(), AccessRule.Right.WRITE);
    OrderId empty = client.snapshot().order();
    try (OrdinalClient app = store.as("app").build()) {
      assertThat(app.commit(place(TASK, 1, A, B).build()))
          .isInstanceOf(Outcome.Invalid.class)
          .asString()
          .contains(B.text());
      assertThat(app.commit(Transaction.blind().closePool(B).build()))
          .isInstanceOf(Outcome.Invalid.class);
      for (Transaction.Builder freeing :
          List.of(
              place(TASK, 1, A),
              Transaction.blind().allocate(TASK, WEB),
              Transaction.blind().delete(TASK))) {
        commit(place(TASK, 4, B));
        app.commit(freeing.build()).orThrow();
        assertThat(row(B).pool().allocations()).isZero();
      }
    }
    commit(place(TASK, 4, B));
    assertThat(store.run("app", "revert p/task/ --to " + empty).text()).contains("1 deleted");
  }

  @Test
  void anyStateIsRevertedToAnyOtherAndCopied() throws IOException {
    long seed = Long.getLong("ordinal.seed", 1);
    Random random = new Random(seed);
    for (int round = 0; round < 40; round++) {
      OrderId then = commit(RandomPools.state(random));
      Map<Key, String> expected = rows("p/");
      Path file = export("p/");
      OrderId other = commit(RandomPools.state(random));

      run("revert p/ --expiring --to " + then);
      assertThat(rows("p/")).as("-Dordinal.seed=%d", seed).isEqualTo(expected);
      assertThat(client.snapshot().order().value()).isEqualTo(other.value() + 1);
      commit(Transaction.blind().deleteRange(KeyRange.prefix("p/")));
      run("import " + file);
      assertThat(rows("p/")).as("-Dordinal.seed=%d", seed).isEqualTo(expected);
    }
  }

  @Test
  void rowsSwapFullAndClosedPoolsAcrossSeveralTransactions() throws IOException {
    OrderId then = fill(A, B);
    Map<Key, String> expected = rows("p/");
    Path file = export("p/");
    for (String undo : List.of("revert p/ --to " + then, "import " + file)) {
      fill(B, A);
      assertThat(run(undo)).contains("transactions through", "0 added, 3,000 changed, 0 deleted");
      assertThat(rows("p/")).isEqualTo(expected);
      assertThat(run(undo)).contains("nothing to change");
    }
  }

  private static OrderId fill(Key even, Key odd) {
    Transaction.Builder all =
        Transaction.blind()
            .deleteRange(KeyRange.prefix("p/"))
            .createPool(A, cpu(1_500))
            .createPool(B, cpu(1_500));
    for (int i = 0; i < 3_000; i++) {
      all.allocate(Key.of("p/job/" + i), WEB, Demand.of(cpu(1), i % 2 == 0 ? even : odd));
    }
    return commit(all.closePool(A));
  }

  @Test
  void whatIsOutsideThePrefixIsRespected() {
    OrderId then = commit(place(TASK, 3, A));
    String revert = "revert p/task/1 --to " + then;
    commit(place(TASK, 3, B).allocate(OTHER, WEB, Demand.of(cpu(2), A)));

    assertThat(run("revert p/node/ --to " + then)).contains("nothing to change");
    assertThat(refused(revert + " --dry-run"))
        .contains("p/node/a would use 5 of cpu, but have only 4");
    commit(Transaction.blind().delete(OTHER).closePool(A));
    assertThat(refused(revert)).contains("p/task/1 needs the closed pool p/node/a");
    OrderId without = commit(Transaction.blind().delete(A));
    assertThat(refused(revert))
        .contains("p/task/1 needs the pool p/node/a", "before the first commit");
    commit(Transaction.blind().createPool(A, cpu(3)));
    run(revert);
    assertThat(row(TASK).allocations())
        .containsExactly(new Allocation(A, cpu(3), Allocation.Kind.ORDINARY));
    assertThat(refused("revert p/node/ --to " + without)).contains("p/node/a would be deleted");
  }

  @Test
  void aRevertDoesNotGiveLostCapacityAwayAgain() {
    OrderId then = commit(place(TASK, 4, A));
    commit(Transaction.blind().delete(TASK).allocate(OTHER, WEB, Demand.of(cpu(4), A)));
    commit(Transaction.blind().setCapacity(A, "cpu", 2));

    assertThat(refused("revert p/task/ --to " + then))
        .contains("p/node/a would use 4 of cpu, but have only 2");
    assertThat(row(OTHER).allocations())
        .containsExactly(new Allocation(A, cpu(4), Allocation.Kind.ORDINARY));
  }

  @Test
  void aCopyUsesTheCopiedPoolsAndSharesTheOthers() throws IOException {
    Key quota = Key.of("quota");
    commit(
        Transaction.blind()
            .createPool(quota, cpu(9))
            .allocate(TASK, WEB, Demand.of(cpu(3), A), Demand.of(cpu(3), quota)));

    assertThat(run("export p/")).contains("needs pools outside the prefix: p/task/1");
    run("import --strip-prefix p/ --add-prefix copy/ " + export("p/"));

    assertThat(row(Key.of("copy/task/1")).allocations())
        .map(Allocation::pool)
        .containsExactly(Key.of("copy/node/a"), quota);
    assertThat(row(quota).pool().used()).isEqualTo(cpu(6));
  }

  @Test
  void theLaterOfTwoDistantLinesCounts() throws IOException {
    List<String> lines =
        new ArrayList<>(List.of(json("{'key':'p/node/a','pool':{'capacity':{'cpu':9}}}")));
    IntStream.range(0, 300).forEach(i -> lines.add(json("{'key':'p/%d','value':''}".formatted(i))));
    lines.add(json("{'key':'p/node/a','pool':{'capacity':{'cpu':4}}}"));

    assertThat(run("import " + Files.write(folder.resolve("twice"), lines)))
        .contains("300 added, 0 changed");
  }

  @Test
  void aLineWithoutAllocationsFreesThemAndSaysSo() throws IOException {
    commit(place(TASK, 3, A));
    Path file = Files.writeString(folder.resolve("bare"), json("{'key':'p/task/1','value':'db'}"));

    assertThat(run("import " + file)).contains("lose their allocations", "p/task/1");
    assertThat(row(A).pool().allocations()).isZero();
  }

  @Test
  void aBackupBringsPoolsBack() {
    Demand[] most = new Demand[Demand.PER_ROW_MAX];
    Arrays.fill(most, Demand.of(cpu(0), B));
    commit(place(TASK, 3, A).closePool(A).setCapacity(A, "cpu", 0).allocate(OTHER, WEB, most));
    Map<Key, String> expected = rows("p/");
    Path backup = folder.resolve("backup");
    assertThat(store.backUp("boss", backup).code()).isZero();
    run("delete --prefix p/");

    run("revert p/ --to latest --from " + backup);

    assertThat(rows("p/")).isEqualTo(expected);
  }

  @Test
  void aDeletionInStepsTakesTheRowsBeforeTheirPools() {
    commit(place(TASK, 1, A));
    for (int part = 0; part < 5; part++) {
      Transaction.Builder between = Transaction.blind();
      for (int i = 0; i < 900; i++) {
        between.put(Key.of("p/other/%d/%d/%s".formatted(part, i, "x".repeat(4_000))), WEB);
      }
      commit(between);
    }

    assertThat(run("delete --prefix p/ --timeout 120")).contains("in steps");
    assertThat(rows("p/")).isEmpty();
  }

  @Test
  void aResizeIsRevertedWhileOthersKeepAllocating() throws InterruptedException {
    OrderId before = client.snapshot().order();
    commit(Transaction.blind().resizePool(A, cpu(8)));
    AtomicBoolean ended = new AtomicBoolean();
    Runnable allocating =
        () -> {
          while (!ended.get()) {
            commit(place(TASK, 1, A));
          }
        };
    List<Thread> others =
        Stream.generate(() -> Thread.ofPlatform().start(allocating)).limit(8).toList();
    try {
      run("revert p/node/ --to " + before);
    } finally {
      ended.set(true);
      for (Thread other : others) {
        other.join();
      }
    }

    assertThat(row(A).pool().capacity()).isEqualTo(cpu(4));
  }

  private static Amounts cpu(long amount) {
    return Amounts.of("cpu", amount);
  }

  private static Transaction.Builder place(Key task, long cpu, Key... pools) {
    return Transaction.blind().allocate(task, WEB, Demand.of(cpu(cpu), pools));
  }

  private static OrderId commit(Transaction.Builder transaction) {
    return client.commit(transaction.build()).orThrow().order();
  }

  private static Row row(Key key) {
    return client.snapshot().get(key).orElseThrow();
  }

  private static Map<Key, String> rows(String prefix) {
    try (Stream<Row> rows = client.snapshot().scan(KeyRange.prefix(prefix))) {
      return rows.collect(Collectors.toMap(Row::key, PoolVerbsIT::describe));
    }
  }

  private static String describe(Row row) {
    return row.isPool() ? "pool " + row.pool() : row.content() + " " + row.demands();
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  private static String txn(String operations) throws IOException {
    return "txn "
        + Files.writeString(
            folder.resolve("txn"), json("{'groups':[{'operations':[" + operations + "]}]}"));
  }

  private static Path export(String prefix) throws IOException {
    return Files.write(
        folder.resolve("export"),
        run("export " + prefix).lines().filter(line -> line.startsWith("{")).toList());
  }

  private static String run(String words) {
    return endingWith(0, words);
  }

  private static String refused(String words) {
    return endingWith(1, words);
  }

  private static String endingWith(int code, String words) {
    StoreWithRules.Result result = store.run("boss", words);
    assertThat(result.code()).as("%s: %s", words, result.text()).isEqualTo(code);
    return result.text();
  }
}
