package dev.ordinal.cli.verb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.AccessRule;
import dev.ordinal.client.Allocation;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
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
    assertThat(refused(third)).contains("p/node/a lacks 2 of cpu");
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
  void allocatingNeedsWriteOnEachCandidateAndFreeingNeedsNone() {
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
    for (int round = 0; round < 12; round++) {
      OrderId then = commit(randomState(random));
      Map<Key, String> expected = rows("p/");
      Path file = export("p/");
      OrderId other = commit(randomState(random));

      run("revert p/ --to " + then);
      assertThat(rows("p/")).as("-Dordinal.seed=%d", seed).isEqualTo(expected);
      assertThat(client.snapshot().order().value()).isEqualTo(other.value() + 1);
      commit(Transaction.blind().deleteRange(KeyRange.prefix("p/")));
      run("import " + file);
      assertThat(rows("p/")).as("-Dordinal.seed=%d", seed).isEqualTo(expected);
    }
  }

  /** Any key can be of any kind, and the pools are full or nearly so. */
  private static Transaction.Builder randomState(Random random) {
    List<Key> keys =
        new ArrayList<>(IntStream.range(0, 9).mapToObj(i -> Key.of("p/" + i)).toList());
    Collections.swap(keys, random.nextInt(9), random.nextInt(9));
    Transaction.Builder state = Transaction.blind().deleteRange(KeyRange.prefix("p/"));
    long[] used = new long[3];
    keys.subList(0, 3).forEach(pool -> state.createPool(pool, cpu(99)));
    state.createCounter(keys.get(3), new Counter(0, 0, 1));
    for (Key row : keys.subList(4, 8)) {
      Demand[] demands = new Demand[random.nextInt(4)];
      for (int i = 0; i < demands.length; i++) {
        int pool = random.nextInt(3);
        int amount = random.nextInt(3);
        used[pool] += amount;
        demands[i] = Demand.of(cpu(amount), keys.get(pool));
      }
      state.allocate(row, Value.of("v" + random.nextInt(2)), demands);
    }
    for (int i = 0; i < used.length; i++) {
      state.resizePool(keys.get(i), cpu(used[i] + random.nextInt(3)));
      state.operation(
          random.nextBoolean()
              ? Operation.closePool(keys.get(i))
              : Operation.openPool(keys.get(i)));
    }
    return state;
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
    assertThat(row(TASK).allocations()).containsExactly(new Allocation(A, cpu(3)));
    assertThat(refused("revert p/node/ --to " + without)).contains("p/node/a would be deleted");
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
  void aBackupBringsPoolsBack() {
    commit(place(TASK, 3, A).closePool(A));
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

    assertThat(run("delete --prefix p/")).contains("in steps");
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
      return rows.collect(
          Collectors.toMap(
              Row::key, row -> row.content() + " " + row.isPool() + row.allocations()));
    }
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
