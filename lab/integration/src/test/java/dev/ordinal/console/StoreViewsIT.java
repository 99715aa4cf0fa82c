package dev.ordinal.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.backup.BackupMain;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.embedded.EmbeddedStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The views of pools and moments, on a store without a cluster manager. */
class StoreViewsIT {
  private static final Value EMPTY = Value.of("");

  @TempDir static Path folder;
  private static EmbeddedStore store;
  private static Console console;
  private static Visitor visitor;

  @BeforeAll
  static void start() {
    store = EmbeddedStore.start(folder.resolve("store"), 1);
    console = Console.local(store.addresses(), 0);
    visitor = new Visitor(console);
    await().until(() -> visitor.view("pulse").path("leader").asInt() > 0);
  }

  @AfterAll
  static void stop() {
    visitor.close();
    console.close();
    store.close();
  }

  private static long commit(Transaction.Builder transaction) {
    return store.client().commit(transaction.build()).orThrow().order().value();
  }

  private static Demand cpu(long amount, Key pool) {
    return Demand.of(Amounts.of("cpu", amount), pool);
  }

  @Test
  void aPoolNamesItsReservationAndItsHoldersAtAnyMoment() {
    Key pool = Key.of("reserved/node");
    Key waiting = Key.of("reserved/waiting");
    Transaction.Builder rows = Transaction.blind().createPool(pool, Amounts.of("cpu", 80));
    IntStream.range(10, 70)
        .forEach(i -> rows.allocate(Key.of("reserved/t" + i), EMPTY, cpu(1, pool)));
    commit(rows);
    Tenure hour = Tenure.limited(Duration.ofHours(1));
    long then =
        commit(Transaction.blind().allocate(waiting, EMPTY, hour, cpu(80, pool).reserving()));

    await()
        .untilAsserted(() ->
            assertThat(visitor.view("pools?prefix=reserved/").at("/items/0/claimants").toString())
                .contains("reserved/waiting"));
    assertThat(visitor.view("holders?key=reserved/node").path("claimants").toString())
        .contains("reserved/waiting");
    assertThat(visitor.view("lifetime?key=reserved/waiting").at("/0/remainingMillis").asLong())
        .isPositive();

    commit(Transaction.blind().delete(waiting));
    String past = "holders?key=reserved/node&at=" + then;
    JsonNode first = visitor.view(past);
    JsonNode rest = visitor.view(past + "&first=" + first.path("next").asString());
    assertThat(first.path("items")).hasSize(50);
    assertThat(rest.path("items")).hasSize(11);
    assertThat(rest.at("/items/10/allocations/0/kind").asString()).isEqualTo("RESERVATION");
    assertThat(rest.at("/items/10/lifetime/remainingMillis").asLong()).isPositive();
  }

  @Test
  void largeValuesDoNotHideThePoolsAfterThem() {
    Value large = Value.of("x".repeat(1 << 20));
    IntStream.range(0, 5)
        .forEach(i -> commit(Transaction.blind().put(Key.of("late/a" + i), large)));
    Transaction.Builder pools = Transaction.blind();
    IntStream.range(10, 70)
        .forEach(i -> pools.createPool(Key.of("late/p" + i), Amounts.of("cpu", 1)));
    long then = commit(pools);

    for (String list : List.of("pools?prefix=late/", "pools?prefix=late/&at=" + then)) {
      await().untilAsserted(() -> assertThat(visitor.view(list).path("items")).hasSize(50));
      String next = visitor.view(list).path("next").asString();
      assertThat(visitor.view(list + "&first=" + next).path("items")).hasSize(10);
    }
  }

  @Test
  void aFutureMomentIsNotCalledGone() {
    long future = commit(Transaction.blind().put(Key.of("now"), EMPTY)) + 1_000_000;

    assertThat(List.of("data?at=", "pools?at=", "pool-map?at=", "data-difference?since="))
        .allSatisfy(view ->
            assertThat(visitor.get("/api/" + view + future).body()).contains("NOT_REACHED"));
  }

  @Test
  void theLastBackupOutlastsTheReplicas() {
    try (EmbeddedStore lost = EmbeddedStore.start(folder.resolve("lost"), 1);
        Console own = Console.local(lost.addresses(), 0);
        Visitor operator = new Visitor(own)) {
      String addresses = "--addresses=" + lost.addresses().getFirst();
      String backup = folder.resolve("backup").toString();
      assertThat(BackupMain.commandLine().execute("save", backup, addresses)).isZero();
      await().until(() -> operator.view("overview").path("backup").has("ageMillis"));

      lost.stopReplica(1);

      await().until(() -> !operator.view("overview").at("/backup/current").asBoolean());
      assertThat(operator.view("overview").path("backup").has("ageMillis")).isTrue();
    }
  }
}
