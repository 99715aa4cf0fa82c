package dev.ordinal.cli.verb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.client.admin.LeaseTrace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What export, import and revert make of times to live and claims, without special rights. */
class CopiedLifetimesIT {
  private static final Duration MONTH = Duration.ofDays(30);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Value VALUE = Value.of("training");

  @TempDir private static Path folder;
  private static StoreWithRules store;
  private static OrdinalClient client;

  @BeforeAll
  static void start() {
    store = new StoreWithRules(folder);
    client = store.administrator();
    store.grant("app", "a/", AccessRule.Right.WRITE);
  }

  @AfterAll
  static void stop() {
    store.close();
  }

  @Test
  void aTaskKeepsItsTimeThroughAnExportAndAnImport() throws IOException {
    Amounts all = Amounts.parse("cpu=8");
    Key node = Key.of("a/old/node");
    commit(Transaction.blind().operation(Operation.createPool(node, all)));
    Demand demand = Demand.of(all, node);
    commit(
        Transaction.blind()
            .operation(
                Operation.allocate(Key.of("a/old/task"), VALUE, Tenure.limited(MONTH), demand)));
    String copy = "import --strip-prefix a/old/ --add-prefix a/new/ " + export("a/old/");

    assertThat(run(0, copy)).contains("2 added", "had left: a/new/task");
    assertLeft("a/new/task", MONTH);
    assertThat(run(0, copy)).contains("nothing to change");
    run(0, copy + " --ttl 1h");
    assertLeft("a/new/task", HOUR);
    run(0, copy);
    assertLeft("a/new/task", MONTH);
    assertThat(run(0, "get a/new/node")).contains("cpu=8/8");
  }

  @Test
  void aLineWithoutItsTimeNeedsTheOptionBeforeAnythingIsWritten() throws IOException {
    Path file =
        Files.write(
            folder.resolve("older.jsonl"),
            List.of(
                "{\"key\":\"a/older/plain\",\"value\":\"1\"}",
                "{\"key\":\"a/older/timed\",\"value\":\"1\",\"expires\":true}"));
    OrderId before = client.snapshot().order();

    assertThat(run(2, "import " + file)).contains("a/older/timed", "add --ttl");
    assertThat(client.snapshot().order()).isEqualTo(before);
    run(0, "import --ttl 30d " + file);
    assertLeft("a/older/timed", MONTH);
  }

  @Test
  void deletedKeysReturnWithTheirTimesFromTheHistoryAndFromABackup() throws IOException {
    OrderId then;
    Path backup = folder.resolve("times");
    try (Lease lease = client.lease(HOUR)) {
      then =
          commit(
              Transaction.blind()
                  .put(Key.of("a/gone/timed"), VALUE, Tenure.limited(MONTH))
                  .put(Key.of("a/gone/leased"), VALUE, Tenure.leased(lease)));
      assertThat(store.backUp("boss", backup).code()).isZero();
    }
    commit(Transaction.blind().deleteRange(KeyRange.prefix("a/gone/")));

    for (String undo :
        List.of(
            "revert a/gone/ --expiring --to " + then,
            "revert a/gone/ --expiring --to latest --from " + backup,
            "import " + export("a/gone/ --at " + then),
            "import " + export("a/gone/ --from " + backup))) {
      assertThat(run(0, undo)).contains("2 added");
      assertLeft("a/gone/timed", MONTH);
      assertLeft("a/gone/leased", HOUR);
      commit(Transaction.blind().deleteRange(KeyRange.prefix("a/gone/")));
    }
  }

  @Test
  void aTimeToLiveThatWasCutIsReverted() {
    Key key = Key.of("a/cut/key");
    OrderId then = commit(Transaction.blind().put(key, VALUE, Tenure.limited(MONTH)));
    commit(Transaction.blind().put(key, VALUE, Tenure.limited(HOUR)));

    run(0, "revert a/cut/ --expiring --to " + then);
    assertLeft("a/cut/key", MONTH);
  }

  @Test
  void anEndedClaimDoesNotReturnAndALiveOneStaysWithItsLease() throws IOException {
    Key stock = Key.of("a/claims/stock");
    commit(Transaction.blind().createCounter(stock, new Counter(10, 0, 20)));
    Path backup = folder.resolve("claims");
    OrderId then;
    Path exported;
    try (Lease ended = client.lease(HOUR)) {
      then = commit(Transaction.blind().claim(stock, -3, ended));
      exported = export("a/claims/");
      assertThat(store.backUp("boss", backup).code()).isZero();
      commit(Transaction.blind().claim(stock, -1, ended).add(stock, 2));
    }
    assertThat(Files.readString(exported)).contains("\"value\":10");
    assertThat(run(0, "revert a/claims/ --to " + then)).contains("a lease: a/claims/stock");

    for (String undo :
        List.of(
            "revert a/claims/ --expiring --to " + then,
            "revert a/claims/ --expiring --to latest --from " + backup,
            "import " + exported,
            "import " + export("a/claims/ --at " + then),
            "import " + export("a/claims/ --from " + backup))) {
      try (Lease live = client.lease(HOUR)) {
        commit(Transaction.blind().claim(stock, -4, live).add(stock, 5));
        assertThat(run(0, undo)).contains("1 changed");
        assertThat(content(stock)).as(undo).isEqualTo(new Counter(6, 0, 20));
      }
      assertThat(content(stock)).as(undo).isEqualTo(new Counter(10, 0, 20));
    }
  }

  @Test
  void aValueThatLeavesNoStockForTheLiveClaimsIsRefused() throws IOException {
    Key stock = Key.of("a/tight/stock");
    commit(Transaction.blind().createCounter(stock, new Counter(1, 0, 9)));
    Path exported = export("a/tight/");
    try (Lease live = client.lease(HOUR)) {
      commit(Transaction.blind().add(stock, 8).claim(stock, -5, live));

      assertThat(run(1, "import " + exported)).contains("live claims, a/tight/stock would be -4");
      assertThat(content(stock)).isEqualTo(new Counter(4, 0, 9));
    }
  }

  @Test
  void aClaimIsFoundBehindMoreRecordsThanOnePageSearches() throws IOException {
    Key stock = Key.of("a/busy/stock");
    commit(Transaction.blind().createCounter(stock, new Counter(10, 0, 20)));
    OrderId then;
    try (Lease lease = client.lease(HOUR)) {
      then = commit(Transaction.blind().claim(stock, -3, lease));
      Transaction filler = Transaction.blind().put(Key.of("filler"), VALUE).build();
      for (int round = 0; round < 130; round++) {
        List<CompletableFuture<Outcome>> sent =
            IntStream.range(0, 512).mapToObj(_ -> client.commitAsync(filler)).toList();
        sent.forEach(each -> each.join().orThrow());
      }
    }

    assertThat(Files.readString(export("a/busy/ --at " + then))).contains("\"value\":10");
  }

  @Test
  void moreTimesThanAnIdentityHasLeasesAreImported() throws IOException {
    List<String> lines =
        IntStream.range(0, 12_000)
            .mapToObj(i ->
                "{\"key\":\"a/many/%d\",\"value\":\"\",\"ttlMillis\":%d}"
                    .formatted(i, MONTH.toMillis() + i * 1_000L))
            .toList();

    assertThat(run(0, "import " + Files.write(folder.resolve("many.jsonl"), lines)))
        .contains("12,000 added");
    assertLeft("a/many/0", MONTH);
    assertThat(Files.readAllLines(export("a/many/")))
        .hasSize(12_000)
        .allMatch(each -> each.contains("ttlMillis"));
  }

  /** The bounds leave far more time than any test takes. */
  private static void assertLeft(String name, Duration about) {
    Key key = Key.of(name);
    LeaseTrace trace = client.admin().leases().trace(client.snapshot(), List.of(key)).apply(key);
    assertThat(Duration.ofMillis(trace.remainingMillis().orElseThrow()))
        .isBetween(about.minusMinutes(30), about.plusMinutes(30));
  }

  private static Content content(Key key) {
    return client.snapshot().get(key).orElseThrow().content();
  }

  private static Path export(String words) throws IOException {
    return Files.write(
        Files.createTempFile(folder, "export", null),
        run(0, "export " + words).lines().filter(line -> line.startsWith("{")).toList());
  }

  private static OrderId commit(Transaction.Builder transaction) {
    return client.commit(transaction.build()).orThrow().order();
  }

  private static String run(int code, String words) {
    StoreWithRules.Result result = store.run("app", words);
    assertThat(result.code()).as("%s: %s", words, result.text()).isEqualTo(code);
    return result.text();
  }
}
