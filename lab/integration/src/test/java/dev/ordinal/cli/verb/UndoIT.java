package dev.ordinal.cli.verb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.backup.BackupMain;
import dev.ordinal.cli.print.Stored;
import dev.ordinal.cli.undo.GuardedWriter;
import dev.ordinal.cli.undo.KeyContent;
import dev.ordinal.cli.undo.KeyDifference;
import dev.ordinal.cli.undo.PastRows;
import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Lock;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.terminal.MomentArgument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Moments, diff, revert, export and import, against a store with access rules. */
class UndoIT {
  private static final Tenure AN_HOUR = Tenure.limited(Duration.ofHours(1));

  @TempDir private static Path folder;
  private static StoreWithRules store;
  private static OrdinalClient client;

  @BeforeAll
  static void start() {
    store = new StoreWithRules(folder);
    client = store.administrator();
    store.grant("app", "who/", AccessRule.Right.WRITE, AccessRule.Right.SUBSCRIBE);
  }

  @AfterAll
  static void stop() {
    store.close();
  }

  @Test
  void onlyAdministratorsSeeWhoCommitted() {
    OrderId before = client.snapshot().order();
    assertThat(store.run("app", "put who/a 1").code()).isZero();
    String time = MomentArgument.text(client.timeline().retained().latest().time().orElseThrow());
    String journal = "journal --prefix=who/ --after=" + before;

    assertThat(run(journal)).contains(time + "  by app");
    assertThat(run(journal + " --json")).contains("\"time\":\"" + time + "\",\"caller\":\"app\"");
    assertThat(store.run("app", journal + " --json").text())
        .contains(time)
        .doesNotContain("caller");
  }

  @Test
  void aRevertToATimeUndoesEveryKindOfChange() {
    OrderId good =
        commit(
            Transaction.blind()
                .put(Key.of("r/changed"), Value.of("1"))
                .put(Key.of("r/deleted"), Value.of(new byte[] {-1, 0}))
                .put(Key.of("r/kind"), Value.of("text"))
                .put(Key.of("r/same"), Value.of("1"))
                .createCounter(Key.of("r/counter"), new Counter(3, 0, 5))
                .createCounter(Key.of("r/was-counter"), new Counter(1, 0, 1)));
    Map<Key, Content> expected = rows("r/");
    Instant time = client.timeline().at(good).time().orElseThrow();
    await().until(() -> Instant.now().isAfter(time.plusMillis(1)));
    commit(
        Transaction.blind()
            .deleteRange(KeyRange.prefix("r/"))
            .put(Key.of("r/added"), Value.of("new"))
            .put(Key.of("r/changed"), Value.of("2"))
            .put(Key.of("r/same"), Value.of("1"))
            .put(Key.of("r/was-counter"), Value.of("x"))
            .put(Key.of("r0"), Value.of("outside"))
            .createCounter(Key.of("r/kind"), new Counter(0, 0, 0))
            .createCounter(Key.of("r/counter"), new Counter(50, 10, 90)));
    Map<Key, Content> wrong = rows("r/");

    assertThat(run("diff %s latest r/".formatted(good)))
        .contains(
            "+ r/added = new\n- r/changed = 1\n+ r/changed = 2\n", "1 added, 4 changed, 1 deleted")
        .doesNotContain("r/same", "r0");
    assertThat(run("revert r/ --dry-run --to " + time))
        .contains("- r/changed = 2\n+ r/changed = 1");
    assertThat(rows("r/")).isEqualTo(wrong);
    assertThat(run("revert r/ --to " + time)).contains("committed at order ID");
    assertThat(rows("r/")).isEqualTo(expected);
    assertThat(rows("r0")).hasSize(1);
    assertThat(run("revert r/ --to " + time)).contains("nothing to change");
  }

  @Test
  void aRevertLeavesLocksExpiredAndExcludedKeysAlone() throws InterruptedException {
    OrderId then;
    try (Lease lease = client.lease(Duration.ofHours(1));
        Lock _ = client.lock(Key.of("e/lock"), lease);
        Lock _ = client.campaign(Key.of("e/leader"), Value.of("me"), lease)) {
      then =
          commit(
              Transaction.blind()
                  .put(Key.of("e/member"), Value.of("up"), Tenure.leased(lease))
                  .put(Key.of("e/plain"), Value.of("1"))
                  .put(Key.of("e/x/excluded"), Value.of("1")));
    }
    commit(Transaction.blind().deleteRange(KeyRange.prefix("e/")));

    assertThat(run("export e/ --at " + then))
        .contains("locks or elections: e/leader, e/lock", "exported 3 keys");

    assertThat(run("revert e/ --exclude e/x/ --to " + then))
        .contains("a lease: e/leader, e/lock, e/member;");
    assertThat(rows("e/")).containsOnlyKeys(Key.of("e/plain"));
    run("revert e/ --expiring --to " + then);
    assertThat(rows("e/")).hasSize(5);
    assertThat(List.of("e/lock", "e/leader", "e/member"))
        .allMatch(key -> client.snapshot().get(Key.of(key)).orElseThrow().hasTimeToLive());
  }

  @Test
  void aBackupServesAsThePast() {
    OrderId saved = commit(Transaction.blind().put(Key.of("b/a"), Value.of("saved")));
    Path backup = folder.resolve("backup");
    assertThat(store.backUp("boss", backup).code()).isZero();
    OrderId lost = commit(Transaction.blind().delete(Key.of("b/a")));

    assertThat(run("status")).containsPattern("last backup: .* ago, through order ID " + saved);
    assertThat(run("diff latest latest --from " + backup)).contains("- b/a = saved");
    assertThat(run("export b/ --from " + backup)).contains("{\"text\":\"saved\"}");
    assertThat(run("revert b/ --to latest --from " + backup)).contains("from order ID " + lost);
    assertThat(rows("b/")).isEqualTo(Map.of(Key.of("b/a"), Value.of("saved")));
  }

  @Test
  void aRevertKeepsClaimsAndTheKeysOfLiveLeases() {
    Key ended = Key.of("l/ended");
    Key live = Key.of("l/live");
    Key member = Key.of("l/member");
    Counter free = new Counter(0, 0, 3);
    commit(Transaction.blind().createCounter(ended, free).createCounter(live, free));
    try (Lease staying = client.lease(Duration.ofHours(1))) {
      OrderId then;
      try (Lease going = client.lease(Duration.ofHours(1))) {
        then =
            commit(
                Transaction.blind()
                    .claim(ended, 3, going)
                    .put(member, Value.of("1"), Tenure.leased(staying)));
      }
      commit(
          Transaction.blind()
              .claim(live, 2, staying)
              .put(member, Value.of("2"), Tenure.leased(staying)));

      assertThat(run("revert l/ --to " + then))
          .contains("a lease: l/ended, l/member, l/live;", "nothing to change");
    }
    assertThat(rows("l/")).isEqualTo(Map.of(ended, free, live, free));
  }

  @Test
  void aMistakenLeaseOrTimeToLiveIsShownRevertedAndImportedOver() throws IOException {
    Key key = Key.of("t/key");
    OrderId good = put(key, Tenure.forever());
    String diff = "diff %s latest t/".formatted(good);
    Path file =
        Files.writeString(folder.resolve("t.jsonl"), "{\"key\":\"t/key\",\"value\":\"same\"}");
    for (String remedy : List.of("revert t/ --to " + good, "import " + file)) {
      put(key, AN_HOUR);
      assertThat(run(diff)).contains("- t/key = same\n+ t/key = same  (time to live)\n");
      assertThat(run(diff + " --json")).containsOnlyOnce("\"timeToLive\":true");
      assertThat(run(remedy)).contains("1 changed");
      assertThat(client.snapshot().get(key).orElseThrow())
          .matches(row -> row.lease().isEmpty() && !row.hasTimeToLive());
    }
    for (String remedy : List.of("revert t/ --expiring --to " + good, "import " + file)) {
      try (Lease lease = client.lease(Duration.ofHours(1))) {
        put(key, Tenure.leased(lease));
        assertThat(run(diff)).contains("(lease " + lease.id() + ")");
        assertThat(run("export t/")).contains("\"expires\":true,\"ttlMillis\":");
        assertThat(run("revert t/ --to " + good)).contains("a lease: t/key; --expiring");
        assertThat(run(remedy)).contains("1 changed");
      }
      assertThat(rows("t/")).containsKey(key);
    }
  }

  @Test
  void aKeyThatHadATimeToLiveReturnsOnRequestAndWithOne() {
    Key key = Key.of("u/key");
    OrderId then = put(key, AN_HOUR);
    Path backup = folder.resolve("expiring");
    assertThat(store.backUp("boss", backup).code()).isZero();
    for (String revert :
        List.of("revert u/ --to " + then, "revert u/ --to latest --from " + backup)) {
      put(key, AN_HOUR);
      assertThat(run(revert + " --expiring")).contains("nothing to change").doesNotContain("u/key");
      commit(Transaction.blind().delete(key));
      assertThat(run(revert)).contains("a lease: u/key;", "nothing to change");
      assertThat(run(revert + " --expiring")).contains("1 added", "had left: u/key");
      assertThat(client.snapshot().get(key).orElseThrow().hasTimeToLive()).isTrue();
      put(key, Tenure.forever());
      assertThat(run(revert + " --expiring --ttl 2h")).contains("1 changed", "live of 2h: u/key");
      assertThat(client.snapshot().get(key).orElseThrow().hasTimeToLive()).isTrue();
    }
  }

  @Test
  void aKeyReturnsToItsLeaseIfTheCallerCanStillUseThat() {
    Key key = Key.of("v/key");
    store.grant("stranger", "v/", AccessRule.Right.WRITE);
    try (Lease lease = client.lease(Duration.ofHours(1))) {
      String revert = "revert v/ --expiring --to " + put(key, Tenure.leased(lease));
      commit(Transaction.blind().delete(key));

      assertThat(store.run("stranger", revert).text()).contains("1 added", "had left: v/key");
      assertThat(run(revert)).contains("1 changed").doesNotContain("time to live");
      assertThat(client.snapshot().get(key).orElseThrow().lease()).hasValue(lease.id());
    }
  }

  @Test
  void anExpiringKeyIsImportedWithATimeToLive() throws IOException {
    Key key = Key.of("w/key");
    Path file = folder.resolve("w.jsonl");
    try (Lease lease = client.lease(Duration.ofHours(1))) {
      put(key, Tenure.leased(lease));
      Files.write(file, run("export w/").lines().filter(line -> line.startsWith("{")).toList());
      assertThat(run("import " + file)).contains("nothing to change");
    }

    assertThat(run("import --ttl 1h " + file)).contains("1 added", "time to live of 1h: w/key");
    assertThat(client.snapshot().get(key).orElseThrow().hasTimeToLive()).isTrue();
  }

  @Test
  void anotherClientsTimeToLiveIsKept() {
    Key key = Key.of("tenure");
    put(key, AN_HOUR);
    GuardedWriter writer = new GuardedWriter(client, Map.of());
    writer.add(difference(key, Value.of("same"), Value.of("mine")));

    assertThatThrownBy(writer::flush).hasMessageContaining("another client changed tenure");
  }

  @Test
  void theBackupOfAnotherStoreNeedsAnOption() {
    Path backup = folder.resolve("foreign");
    try (EmbeddedStore other = EmbeddedStore.start(folder.resolve("other"), 1)) {
      other.awaitLeader();
      String address = "--addresses=" + other.addresses().getFirst();
      assertThat(BackupMain.commandLine().execute("save", backup.toString(), address)).isZero();
    }
    commit(Transaction.blind().put(Key.of("f/a"), Value.of("1")));
    String revert = "revert f/ --to latest --from " + backup;

    assertThat(store.run("boss", revert).text()).contains("of another store", "--other-history");
    assertThat(rows("f/")).hasSize(1);
    assertThat(run(revert + " --other-history")).contains("1 deleted");
  }

  @Test
  void anotherClientsChangeOfBoundsIsKept() {
    Key key = Key.of("bounds");
    commit(Transaction.blind().createCounter(key, new Counter(1, 0, 9)));
    GuardedWriter writer = new GuardedWriter(client, Map.of());
    writer.add(difference(key, new Counter(1, 0, 5), new Counter(0, 0, 5)));

    assertThatThrownBy(writer::flush).hasMessageContaining("another client changed bounds");
    assertThat(rows("bounds")).containsValue(new Counter(1, 0, 9));
  }

  @Test
  void anotherClientsWriteIsKept() {
    commit(Transaction.blind().put(Key.of("g/b"), Value.of("theirs")));
    for (Content seen : Arrays.asList(null, Value.of("old"), new Counter(0, 0, 1))) {
      GuardedWriter writer = new GuardedWriter(client, Map.of());
      writer.add(difference(Key.of("g/a"), null, Value.of("mine")));
      writer.add(difference(Key.of("g/b"), seen, Value.of("mine")));

      assertThatThrownBy(writer::flush).isInstanceOf(GuardedWriter.Stopped.class);
      assertThat(rows("g/")).isEqualTo(Map.of(Key.of("g/b"), Value.of("theirs")));
    }
  }

  @Test
  void moreThanOneTransactionHoldsIsExportedImportedAndReverted() throws IOException {
    Random random = new Random(1);
    Transaction.Builder counters = Transaction.blind();
    for (int i = 0; i < Transaction.OPERATIONS_MAX; i++) {
      counters.createCounter(Key.of("big/c" + i), new Counter(i, Long.MIN_VALUE, Long.MAX_VALUE));
    }
    commit(counters);
    for (byte i = -5; i < 0; i++) {
      byte[] value = new byte[Value.BYTES_MAX];
      random.nextBytes(value);
      commit(Transaction.blind().put(Key.of(new byte[] {'b', 'i', 'g', '/', i}), Value.of(value)));
    }
    OrderId before = client.snapshot().order();
    List<String> lines = run("export big/").lines().filter(line -> line.startsWith("{")).toList();
    Path file = Files.write(folder.resolve("big.jsonl"), lines);

    assertThat(run("import %s --strip-prefix big/ --add-prefix copy/".formatted(file)))
        .contains("transactions through", "4,101 added");
    assertThat(List.copyOf(rows("copy/").values())).isEqualTo(List.copyOf(rows("big/").values()));
    assertThat(run("import " + file)).contains("nothing to change");
    assertThat(run("revert copy/ --to " + before)).contains("4,101 deleted");
    assertThat(rows("copy/")).isEmpty();
  }

  @Test
  void theLastLineOfAKeyCountsAndAWrongLineChangesNothing() throws IOException {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 900; i++) {
      lines.add("{\"key\": \"i/%d\", \"value\": \"%d\"}".formatted(i % 300, i));
    }
    Path file = Files.write(folder.resolve("twice.jsonl"), lines);
    Path wrong = Files.writeString(folder.resolve("wrong.jsonl"), Files.readString(file) + "\n{");

    StoreWithRules.Result refused = store.run("boss", "import " + wrong);
    assertThat(refused.code()).isEqualTo(2);
    assertThat(refused.text()).contains("wrong.jsonl line 902: invalid JSON");
    assertThat(rows("i/")).isEmpty();
    run("import " + file);
    assertThat(rows("i/")).hasSize(300).containsEntry(Key.of("i/7"), Value.of("607"));
  }

  @ParameterizedTest
  @CsvSource({
    "revert --to 1, 2, or --all",
    "revert a/ --to 2020-01-01T00:00Z, 2, before the first transaction",
    "revert a/ --to 2020-01-01T00:00, 2, has no time zone",
    "revert a/ --to 1 --exclude b/, 2, was 'b/'",
    "revert ordinal.access/ --to 1, 2, cannot be reverted",
    "revert a/ --to 1 --ttl 1m, 2, --ttl needs --expiring",
    "export --key-file k, 2, name it with --from",
    "diff 1 999999, 7, has not been reached"
  })
  void aRefusalNamesItsCause(String words, int code, String cause) {
    StoreWithRules.Result result = store.run("boss", words);
    assertThat(result.text()).contains(cause);
    assertThat(result.code()).isEqualTo(code);
  }

  private static KeyDifference difference(Key key, @Nullable Content before, Content after) {
    return new KeyDifference(
        key,
        before == null ? null : KeyContent.permanent(Stored.of(before)),
        KeyContent.permanent(Stored.of(after)));
  }

  private static OrderId put(Key key, Tenure tenure) {
    return commit(Transaction.blind().put(key, Value.of("same"), tenure));
  }

  private static OrderId commit(Transaction.Builder transaction) {
    return client.commit(transaction.build()).orThrow().order();
  }

  private static Map<Key, Content> rows(String prefix) {
    Map<Key, Content> rows = new TreeMap<>();
    PastRows.retained(client, client.timeline().retained().latest())
        .scan(prefix, each -> rows.put(each.key(), each.content()));
    return rows;
  }

  private static String run(String words) {
    StoreWithRules.Result result = store.run("boss", words);
    assertThat(result.code()).as("%s: %s", words, result.text()).isZero();
    return result.text();
  }
}
