package dev.ordinal.cli.verb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verbs on reservations and exclusive names. */
@Tag("store")
class ReservationVerbsIT {
  private static final Key NODE = Key.of("p/node/a");
  private static final Key PORT = Key.of("p/port/80");
  private static final Key SMALL = Key.of("p/task/small");
  private static final Key LARGE = Key.of("p/task/large");
  private static final Value WEB = Value.of("web");
  private static final Tenure AN_HOUR = Tenure.limited(Duration.ofHours(1));

  @TempDir private static Path folder;
  private static StoreWithRules store;
  private static OrdinalClient client;

  /** The small task runs with the port, and the large one waits for the whole machine. */
  private OrderId waiting;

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
  void reserve() {
    run(0, "delete --all");
    waiting =
        commit(
            Transaction.blind()
                .createPool(NODE, Amounts.of("cpu", 4))
                .allocate(SMALL, WEB, cpu(3), Demand.exclusive(PORT))
                .allocate(LARGE, WEB, AN_HOUR, cpu(4).reserving()));
  }

  @Test
  void everyViewShowsThem() {
    long before = waiting.value() - 1;
    for (String view :
        List.of(
            "get p/node/a p/port/80 p/task/small p/task/large",
            "scan --prefix p/",
            "watch p/ --count 1 --after " + before,
            "diff %s latest".formatted(before))) {
      assertThat(run(0, view))
          .contains("cpu=7/4 allocations=2 reserved:cpu:4  (pool)", "  (name)")
          .contains("the name p/port/80)", "(holds a reservation of cpu=4 in p/node/a)");
      assertThat(run(0, view + " --json").replace('"', '\''))
          .contains("'closed':false,'reserved':{'cpu':4}}", "'exclusive':true")
          .contains("'kind':'name'", "'kind':'reservation'", "'amounts':{'cpu':3}}");
    }
    assertThat(run(0, "pools p/").lines())
        .containsExactly(
            "POOL       STATE  ALLOCATIONS  DIMENSION  USED  RESERVED  CAPACITY  LABELS",
            "p/node/a   open             2  cpu           3         4         4",
            "p/port/80  name             1  -             -         -         -");
    assertThat(run(0, "pools p/ --allocations")).contains("cpu=4 (reservation)", "  (name)");
    assertThat(run(0, "pools p/ --allocations --json")).containsOnlyOnce("reservation");
  }

  @Test
  void aRevertAnImportAndABackupBringThemBack() throws IOException {
    List<String> expected = rows();
    Path backup = folder.resolve("backup");
    assertThat(store.backUp("boss", backup).code()).isZero();
    for (String undo :
        List.of(
            "revert p/ --expiring --to " + waiting,
            "revert p/ --expiring --to latest --from " + backup,
            "import " + export())) {
      commit(Transaction.blind().deleteRange(KeyRange.prefix("p/")));
      run(0, undo);
      assertThat(rows()).as(undo).isEqualTo(expected);
      assertThat(run(0, undo)).contains("nothing to change");
    }
  }

  @Test
  void aPoolReplacesTheNameOfARowThatMoves() {
    OrderId then =
        commit(
            Transaction.blind()
                .delete(LARGE)
                .allocate(SMALL, WEB, cpu(3))
                .createPool(PORT, Amounts.NONE));
    List<String> expected = rows();
    commit(Transaction.blind().delete(PORT).allocate(SMALL, WEB, cpu(3), Demand.exclusive(PORT)));

    run(0, "revert p/ --to " + then);
    assertThat(rows()).isEqualTo(expected);
  }

  @Test
  void aCopyGetsNamesOfItsOwn() throws IOException {
    run(0, "import --strip-prefix p/ --add-prefix q/ " + export());

    assertThat(run(0, "get q/task/small")).contains("of q/node/a, the name q/port/80");
  }

  @Test
  void rowsSwapNamesAcrossSeveralTransactions() throws IOException {
    OrderId then = takeNames(0);
    List<String> expected = rows();
    for (String undo : List.of("revert p/ --to " + then, "import " + export())) {
      takeNames(1);
      assertThat(run(0, undo)).contains("transactions through", "0 added, 2,100 changed");
      assertThat(rows()).isEqualTo(expected);
    }
  }

  private static OrderId takeNames(int shift) {
    Transaction.Builder all = Transaction.blind().deleteRange(KeyRange.prefix("p/"));
    for (int i = 0; i < 2_100; i++) {
      Demand name = Demand.exclusive(Key.of("p/port/" + (i + shift) % 2_100));
      all.allocate(Key.of("p/task/" + i), WEB, name);
    }
    return commit(all);
  }

  @Test
  void aRowPassesAReservationThatStaysOnlyTogetherWithItsPool() {
    List<String> expected = rows();
    commit(Transaction.blind().delete(SMALL));

    assertThat(run(1, "revert p/task/ --to " + waiting)).contains("that is reserved in the pool");
    run(0, "revert p/ --to " + waiting);
    assertThat(rows()).isEqualTo(expected);
  }

  @Test
  void aReservationDoesNotExcuseAnOvercommitment() {
    commit(Transaction.blind().delete(LARGE).delete(SMALL).allocate(Key.of("q"), WEB, cpu(4)));

    assertThat(run(1, "revert p/ --expiring --to " + waiting))
        .contains("would use 7 of cpu, but have only 4");
  }

  @Test
  void whatOtherRowsHoldIsNotTakenFromThem() {
    commit(
        Transaction.blind()
            .deleteRange(KeyRange.prefix("p/task/"))
            .allocate(Key.of("q"), WEB, AN_HOUR, cpu(1).reserving(), Demand.exclusive(PORT)));

    assertThat(run(1, "revert p/ --expiring --to " + waiting))
        .contains("needs the name p/port/80, but another row holds it")
        .contains("needs to reserve the pool p/node/a, but a row that stays has reserved it");
  }

  private static Demand cpu(long amount) {
    return Demand.of(Amounts.of("cpu", amount), NODE);
  }

  private static OrderId commit(Transaction.Builder transaction) {
    return client.commit(transaction.build()).orThrow().order();
  }

  private static List<String> rows() {
    try (Stream<Row> rows = client.snapshot().scan(KeyRange.prefix("p/"))) {
      return rows.map(row -> row.key() + " " + row.content() + row.demands()).toList();
    }
  }

  private static Path export() throws IOException {
    return Files.write(
        folder.resolve("export"),
        run(0, "export p/").lines().filter(line -> line.startsWith("{")).toList());
  }

  private static String run(int code, String words) {
    StoreWithRules.Result result = store.run("boss", words);
    assertThat(result.code()).as("%s: %s", words, result.text()).isEqualTo(code);
    return result.text();
  }
}
