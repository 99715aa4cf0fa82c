package dev.ordinal.cli.verb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.OrdinalMain;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.local.Ports;
import dev.ordinal.terminal.Screen;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The verbs as people type them, against a store. */
class VerbsIT {
  private static final int KEYS = 2 * Transaction.OPERATIONS_MAX + 1;

  @TempDir private static Path folder;
  private static EmbeddedStore store;
  private static OrdinalClient client;

  private StringWriter out = new StringWriter();
  private StringWriter said = new StringWriter();

  @BeforeAll
  static void start() {
    store = EmbeddedStore.start(folder.resolve("store"), 1);
    client = OrdinalClient.builder(store.addresses()).build();
  }

  @AfterAll
  static void stop() {
    client.close();
    store.close();
  }

  @BeforeEach
  void empty() {
    assertThat(run("delete", "--all")).isZero();
  }

  @Test
  void theRowsOfMachinesChangeOnlyIfTheirPrefixIsNamed() throws IOException {
    Key machine = Key.of("ecs-nodes/worker/w1");
    assertThat(run("put", "a", "1")).isZero();
    String before = Long.toString(client.snapshot().order().value());
    assertThat(run("put", machine.text(), "joined")).isZero();
    Path old =
        Files.writeString(
            folder.resolve("old"), "{\"key\":\"%s\",\"value\":\"old\"}".formatted(machine.text()));

    assertThat(run("revert", "--all", "--to", before)).isZero();
    assertThat(said.toString()).contains("left alone", machine.text());
    assertThat(run("revert", "ecs", "--to", before)).isZero();
    assertThat(run("import", old.toString())).isZero();
    assertThat(said.toString()).contains("left alone", machine.text());
    assertThat(run("delete", "--prefix", "ecs-nodes")).isZero();
    // The first step of this deletion ends at the first key behind the machines.
    putNumbered("b", Transaction.OPERATIONS_MAX / 2 - 1);
    putNumbered("ecs-nodes", Transaction.OPERATIONS_MAX);
    assertThat(run("delete", "--all")).isZero();
    assertThat(client.snapshot().scan(KeyRange.all()).map(Row::value))
        .containsExactly(Value.of("joined"));

    assertThat(run("revert", "ecs-nodes/", "--to", before)).isZero();
    assertThat(client.snapshot().get(machine)).isEmpty();
    assertThat(
            run("import", old.toString(), "--strip-prefix=ecs-nodes/", "--add-prefix=ecs-nodes/"))
        .isZero();
    assertThat(run("delete", "--prefix", "ecs-nodes/", "--if-exists")).isZero();
    assertThat(client.snapshot().get(machine)).isEmpty();
  }

  private static void putNumbered(String prefix, int count) {
    Transaction.Builder puts = Transaction.blind();
    for (int i = 0; i < count; i++) {
      puts.put(Key.of(prefix + i), Value.of(""));
    }
    assertThat(client.commit(puts.build()).isCommitted()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"-5", "@alice", "--", "a\\x0ab", "Zürich", "(deleted)", "", "\u202ex"})
  void aValueIsStoredAsItWasTyped(String value) {
    assertThat(run("put", "--", "k", value)).isZero();
    assertThat(client.snapshot().get(Key.of("k")).orElseThrow().content())
        .isEqualTo(Value.of(value));
  }

  @ParameterizedTest
  @CsvSource({
    "get k, --at",
    "get k, --max-age",
    "get k, --max-missing",
    "put k v, --if-unchanged-since",
    "watch, --after",
    "journal, --after",
    "journal floor, --set",
    "journal hold h, --at"
  })
  void aNegativeNumberIsRefusedWithItsOption(String verb, String option) {
    assertThat(run("%s %s -1".formatted(verb, option).split(" ", -1)))
        .isEqualTo(ExitCode.USAGE.code());
    assertThat(said.toString()).contains(option + " must be at least 0, was -1");
  }

  @Test
  void aNegativeOrderIdIsNotTakenAsRelative() {
    assertThat(run("get", "k", "--at", "-3")).isEqualTo(ExitCode.USAGE.code());
    assertThat(said.toString()).contains("was -3; it is an order ID, and 'ordinal status' shows");
  }

  @Test
  void aRawValueIsPrintedAsItIs() {
    byte[] value = {0, (byte) 0xff, '\n'};
    var _ = client.commit(Transaction.blind().put(Key.of("k"), Value.of(value)).build());
    PrintStream standardOutput = System.out;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setOut(new PrintStream(printed));
    try {
      assertThat(run("get", "--raw", "k")).isZero();
      assertThat(run("get", "--raw", "missing")).isEqualTo(ExitCode.NOT_FOUND.code());
    } finally {
      System.setOut(standardOutput);
    }
    assertThat(printed.toByteArray()).isEqualTo(value);
    assertThat(run("get", "--raw", "k", "l")).isEqualTo(ExitCode.USAGE.code());
  }

  @Test
  void aReplicaThatIsDownIsNamedAndFailsOnlyAStrictStatus() {
    String nobody = "127.0.0.1:" + Ports.free(1).getFirst();
    String all = String.join(",", store.addresses()) + "," + nobody;
    assertThat(run("status", "--addresses", all)).isZero();
    assertThat(out.toString()).contains(nobody + " is down: no process listens there");
    assertThat(run("status", "--strict", "--addresses", all)).isEqualTo(3);
    assertThat(run("status", "--strict")).isZero();
  }

  @Test
  void theAddressOfAFollowerIsEnoughToFindTheLeader() {
    try (EmbeddedStore three = EmbeddedStore.start(folder.resolve("three"), 3)) {
      String leader = three.addresses().get(three.awaitLeader() - 1);
      String follower = three.addresses().get(three.awaitFollower() - 1);
      // A linearizable read succeeds only once the follower knows its leader.
      assertThat(run("scan", "--addresses", follower)).isZero();

      assertThat(run("status", "--addresses", follower)).isZero();
      assertThat(out.toString()).contains(follower).containsPattern(leader + " +leader");
      assertThat(run("journal", "quota", "--addresses", follower)).isZero();
    }
  }

  @Test
  void aMistypedHoldIsNamedAndAMistypedPrefixRefused() {
    List<String> holds = List.of("report-1", "report-2", "nightly/af31");
    holds.forEach(name -> assertThat(run("journal", "hold", name)).isZero());
    for (String typed : List.of("reprot-1", "REPORT-1", "nightly", "nightly/a", "af31")) {
      assertThat(run("journal", "release", typed)).as(typed).isZero();
      assertThat(said.toString()).contains("there is no hold '%s' (did you mean".formatted(typed));
    }
    assertThat(said.toString()).contains("did you mean 'nightly/af31'?");
    for (String name : holds) {
      assertThat(run("journal", "release", name)).isZero();
      assertThat(run("journal", "release", name)).as("repeated").isZero();
    }

    assertThat(run("put", "drafts/1", "v")).isZero();
    assertThat(run("delete", "--if-exists", "--prefix", "draft/")).isOne();
    assertThat(run("delete", "--if-exists", "--prefix", "drafts/")).isZero();
  }

  @Test
  void rulesAreShownAsTheyWereGiven() {
    assertThat(run("access", "grant", "ops", "--write", "node/", "--to", "ann,bob")).isZero();
    assertThat(run("access", "revoke", "ops", "--from", "bob")).isZero();
    assertThat(run("access", "list")).isZero();
    assertThat(out.toString())
        .contains("access control is OFF")
        .contains("ops")
        .doesNotContain("bob");
    assertThat(run("access", "show", "ann")).isZero();
    assertThat(out.toString()).contains("write", "node/*");
    assertThat(run("access", "grant", "ops")).isEqualTo(ExitCode.USAGE.code());
    assertThat(run("access", "grant", "o/ps", "--read", "a")).isNotZero();
    assertThat(run("access", "on")).isNotZero();
    assertThat(said.toString()).contains("give it to somebody first");
    assertThat(run("access", "revoke", "ops", "--write", "node/", "--from", "ann")).isZero();
  }

  @Test
  void aWordThatIsNoOptionSaysHowToTypeIt() {
    assertThat(run("put", "k", "--verbose")).isEqualTo(ExitCode.USAGE.code());
    assertThat(said.toString()).contains("'--verbose'").contains("after --");
  }

  @Test
  void aLabelWritesNoLineOfTheJournal() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("transaction"),
            """
            {"labels": {"who": "bob\\norder ID 999  slot 999\\n    k = v\\u001b[2J", "a=b": "c"},
             "groups": [{"operations": [{"key": "a = b", "put": "(deleted)"}]}]}
            """);
    assertThat(run("txn", file.toString())).isZero();
    assertThat(run("journal", "--count", "1")).isZero();
    assertThat(out.toString().lines())
        .hasSize(2)
        .anyMatch(line -> line.contains("who=bob\\x0aorder ID 999 \\x20slot 999"))
        .anyMatch(line -> line.contains("a\\x3db=c"))
        .anyMatch(line -> line.startsWith("    a \\x3d b = \\x28deleted)  (before: nothing)"));
  }

  @Test
  void theNameOfAHoldStaysInItsLine() {
    assertThat(run("journal", "hold", "backup\nhold payroll: from order ID 1 on")).isZero();
    assertThat(out.toString().lines().filter(line -> line.startsWith("hold "))).hasSize(1);
  }

  @Test
  void anEmptyPrefixIsEveryKeyForReadsAndNeverForADeletion() {
    put("a", "b");
    assertThat(run("scan", "--prefix", "")).isZero();
    assertThat(out.toString()).contains("a", "b");
    assertThat(run("delete", "--prefix", "")).isEqualTo(ExitCode.USAGE.code());
    assertThat(said.toString()).contains("--all");
    assertThat(keys()).containsExactly("a", "b");
  }

  @Test
  void aPrefixOfMoreKeysThanATransactionCanDeleteGoesInSteps() {
    String tail = "x".repeat(3_000);
    for (int from = 0; from < 5_000; from += 1_000) {
      put(
          IntStream.range(from, from + 1_000)
              .mapToObj(i -> "p/" + i + tail)
              .toArray(String[]::new));
    }
    put("a", "p0");
    assertThat(run("delete", "--prefix", "p/")).isZero();
    assertThat(said.toString()).contains("in steps of 2,048");
    assertThat(keys()).containsExactly("a", "p0");
  }

  @Test
  void aLongScanIsTheSameInOnePieceAndInParts() {
    fill();
    assertThat(run("scan")).isZero();
    assertThat(out.toString().lines()).hasSize(KEYS + 1).allMatch(line -> line.length() < 40);
    assertThat(said.toString()).isEmpty();
    assertThat(run("scan", "--json", "--limit", "2")).isZero();
    assertThat(out.toString()).contains("\"rows\":[{", "},{", "],\"more\":true}");
  }

  @Test
  void aScanHasADefaultLimitOnlyAsTextOnATerminal() {
    fill();
    assertThat(Screen.runForCaller(80, () -> run("scan"))).isZero();
    assertThat(out.toString().lines()).hasSize(1_001);
    assertThat(said.toString()).contains("raise --limit");
    assertThat(Screen.runForCaller(80, () -> run("scan", "--json"))).isZero();
    assertThat(out.toString()).contains("p/%05d".formatted(KEYS - 1), "\"more\":false}");
  }

  @Test
  void theJournalHasADefaultLimitOnlyAsTextOnATerminal() {
    String after = "--after=" + client.snapshot().order().value();
    IntStream.range(0, 12).forEach(number -> put("logged/" + number));
    for (String start : List.of(after, "--follow=false")) {
      assertThat(run("journal", "--prefix=logged/", "--json", start)).isZero();
      assertThat(out.toString().lines()).hasSize(12);
      assertThat(Screen.runForCaller(80, () -> run("journal", start))).isZero();
      assertThat(out.toString().lines()).hasSize(2 * 10);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"watch --after 0", "journal --follow", "scan --json"})
  void whoPrintsForLongEndsWhenNobodyReads(String words) {
    fill();
    OutputStream broken =
        new OutputStream() {
          @Override
          public void write(int letter) throws IOException {
            throw new IOException("Broken pipe");
          }
        };
    int code =
        OrdinalMain.commandLine()
            .setOut(new PrintWriter(broken, true, StandardCharsets.UTF_8))
            .execute(with(words.split(" ")));
    assertThat(code).isIn(ExitCode.OK.code(), ExitCode.OUTPUT_LOST.code());
  }

  @ParameterizedTest
  @ValueSource(strings = {"txn /dev/zero", "put k --file /dev/zero"})
  void aFileWithoutAnEndIsRefused(String words) {
    assertThat(run(words.split(" "))).isEqualTo(ExitCode.USAGE.code());
    assertThat(said.toString()).contains("/dev/zero holds more");
  }

  private static void put(String... keys) {
    Transaction.Builder transaction = Transaction.blind();
    Stream.of(keys).forEach(key -> transaction.put(Key.of(key), Value.of("v")));
    var _ = client.commit(transaction.build());
  }

  private static void fill() {
    String[] keys = new String[KEYS];
    for (int i = 0; i < KEYS; i++) {
      keys[i] = "p/%05d".formatted(i);
    }
    for (int from = 0; from < KEYS; from += Transaction.OPERATIONS_MAX) {
      put(
          List.of(keys)
              .subList(from, Math.min(KEYS, from + Transaction.OPERATIONS_MAX))
              .toArray(String[]::new));
    }
  }

  /** Without the record of revoked rules, which other tests leave. */
  private static List<String> keys() {
    try (Stream<Row> rows = client.snapshot().scan(KeyRange.all())) {
      return rows.map(row -> row.key().text())
          .filter(key -> !key.equals("ordinal.access/revoked"))
          .toList();
    }
  }

  /** Runs a verb; what it printed and said is that of the last one. */
  private int run(String... words) {
    out = new StringWriter();
    said = new StringWriter();
    return OrdinalMain.commandLine()
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(said, true))
        .execute(with(words));
  }

  private static String[] with(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    if (all.contains("--addresses")) {
      return words;
    }
    int end = all.contains("--") ? all.indexOf("--") : all.size();
    all.add(end, "--addresses=" + String.join(",", store.addresses()));
    return all.toArray(String[]::new);
  }
}
