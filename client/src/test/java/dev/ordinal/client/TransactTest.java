package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.proto.store.v1.ReadRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Reading, deciding and committing, again if somebody was faster. */
class TransactTest {
  private static final Key TOTAL = Key.of("total");

  private final ModelJournal journal = new ModelJournal();
  private final ScriptedStore store = new ScriptedStore(journal);
  private final OrdinalClient client =
      Patient.builder(List.of(store.address())).transactAttempts(4).build();

  @AfterEach
  void close() {
    client.close();
    store.close();
  }

  private static Transaction put(Key key, String value) {
    return Transaction.blind().put(key, Value.of(value)).build();
  }

  private static int total(ReadView view) {
    return view.get(TOTAL).map(row -> Integer.parseInt(row.value().text())).orElse(0);
  }

  private static void increment(TransactionView view) {
    view.put(TOTAL, Value.of(Integer.toString(total(view) + 1)));
  }

  @Test
  void concurrentIncrementsAreAllCounted() {
    OrdinalClient patient =
        Patient.builder(List.of(store.address())).transactAttempts(1_000).build();
    try (patient) {
      IntStream.range(0, 8)
          .parallel()
          .forEach(thread ->
              IntStream.range(0, 25)
                  .forEach(i ->
                      patient
                          .transact(view -> {
                            increment(view);
                            return thread;
                          })
                          .orThrow()));
    }
    assertThat(total(client.snapshot())).isEqualTo(200);
  }

  @Test
  void aConflictMakesItReadAgainAndTryAgain() {
    AtomicInteger runs = new AtomicInteger();
    Transacted<Integer> done =
        client.transact(view -> {
          int seen = total(view);
          if (runs.incrementAndGet() == 1) {
            client.commit(put(TOTAL, "41")).orThrow();
          }
          view.put(TOTAL, Value.of(Integer.toString(seen + 1)));
          return seen;
        });
    assertThat(done.attempts()).isEqualTo(2);
    assertThat(done.orThrow()).isEqualTo(41);
    assertThat(total(client.snapshot())).isEqualTo(42);
  }

  @Test
  void aFirstRefusalBringsTheRowsOfTheNextAttempt() {
    AtomicInteger runs = new AtomicInteger();
    client
        .transact(view -> {
          increment(view);
          if (runs.incrementAndGet() == 1) {
            client.commit(put(TOTAL, "41")).orThrow();
          }
          return runs.get();
        })
        .orThrow();
    assertThat(total(client.snapshot())).isEqualTo(42);
    assertThat(store.reads()).filteredOn(read -> read.getKeys(0).equals(TOTAL.bytes())).hasSize(2);
  }

  @Test
  void whoIsBeatenAgainAsksForATurnAndDoesSoAtOnceTheNextTime() {
    AtomicInteger runs = new AtomicInteger();
    client
        .transact(view -> {
          view.get(Key.of("other"));
          increment(view);
          if (runs.incrementAndGet() < 3) {
            client.commit(put(TOTAL, "1")).orThrow();
          }
          return runs.get();
        })
        .orThrow();
    ReadRequest again = store.reads().get(store.reads().size() - 1);
    assertThat(again.getTurn().getKey()).isEqualTo(TOTAL.bytes());
    assertThat(again.getKeysList()).containsExactly(Key.of("other").bytes(), TOTAL.bytes());

    client.transact(view -> {
      increment(view);
      return 1;
    });
    ReadRequest next = store.reads().get(store.reads().size() - 1);
    assertThat(next.getTurn().getKey()).isEqualTo(TOTAL.bytes());
  }

  /** A slow attempt does not count as a retry, so a busy machine may need more than three. */
  @Test
  void aLoopOfPlainReadsAndCommitsAsksForATurnAfterItsSecondConflict() {
    for (int i = 0; i < 1_000 && store.reads().stream().noneMatch(ReadRequest::hasTurn); i++) {
      Snapshot snapshot = client.snapshot();
      snapshot.get(TOTAL);
      client.commit(put(TOTAL, "1")).orThrow();
      client.commit(Transaction.reading(snapshot).read(TOTAL).put(TOTAL, Value.of("2")).build());
    }

    assertThat(store.reads()).extracting(ReadRequest::hasTurn).endsWith(false, false, true);
  }

  /** It would keep those waiting who do change it. */
  @Test
  void whoOnlyReadsAContendedKeyAsksForNoTurnTheNextTime() {
    AtomicInteger runs = new AtomicInteger();
    client.transact(view -> {
      increment(view);
      if (runs.incrementAndGet() < 3) {
        client.commit(put(TOTAL, "1")).orThrow();
      }
      return runs.get();
    });
    client.transact(TransactTest::total);
    client.transact(TransactTest::total);
    assertThat(store.reads().get(store.reads().size() - 1).hasTurn()).isFalse();
  }

  private CompletableFuture<Outcome> incrementAsync(ReadView view, Optional<Row> row) {
    int next = 1 + row.map(each -> Integer.parseInt(each.value().text())).orElse(0);
    Transaction write =
        Transaction.reading(view).read(TOTAL).put(TOTAL, Value.of(Integer.toString(next))).build();
    return client
        .attemptAsync(write)
        .thenCompose(done ->
            done.present()
                .map(present -> incrementAsync(present, present.get(TOTAL)))
                .orElse(CompletableFuture.completedFuture(done.outcome())));
  }

  @Test
  void aReadModifyWriteRepeatsItselfOnTheClientsOwnThread() {
    List<CompletableFuture<Outcome>> all = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      Snapshot snapshot = client.snapshot();
      all.add(
          snapshot
              .getAllAsync(List.of(TOTAL))
              .thenCompose(rows -> incrementAsync(snapshot, Optional.ofNullable(rows.get(TOTAL)))));
    }
    assertThat(all).allMatch(outcome -> outcome.join().isCommitted());
    assertThat(total(client.snapshot())).isEqualTo(20);
  }

  @Test
  void attemptsAreBoundedAndTheLastRefusalIsReturned() {
    Transacted<String> done =
        client.transact(view -> {
          increment(view);
          client.commit(put(TOTAL, "1")).orThrow();
          return "never";
        });
    assertThat(done.attempts()).isEqualTo(4);
    assertThat(done.outcome()).isInstanceOf(Outcome.Refused.class);
    assertThat(((Outcome.Refused) done.outcome()).refusals())
        .allSatisfy(refusal -> {
          assertThat(refusal.reason()).isInstanceOf(RefusalReason.Written.class);
          assertThat(refusal.key()).contains(TOTAL);
        });
  }

  @Test
  void whatWasReadIsSentAsTheReadSetAtTheSnapshotsOrder() {
    client.commit(put(TOTAL, "1")).orThrow();
    int before = store.received().size();
    client
        .transact(view -> {
          long rows = view.scan(KeyRange.prefix("task/")).count();
          increment(view);
          return rows;
        })
        .orThrow();
    var sent = store.received().get(before).getTransaction();
    assertThat(sent.getReadOrder()).isEqualTo(1);
    assertThat(sent.getHistory()).isEqualTo(ModelJournal.HISTORY);
    assertThat(sent.getGroups(0).getReadKeys(0).getKey().toStringUtf8()).isEqualTo("total");
    assertThat(sent.getGroups(0).getReadRanges(0).getStart().toStringUtf8()).isEqualTo("task/");
    assertThat(sent.getGroups(0).getReadRanges(0).getEnd().toStringUtf8()).isEqualTo("task0");
  }

  @Test
  void aBodyThatOnlyReadsCommitsNothing() {
    client.commit(put(TOTAL, "7")).orThrow();
    Transacted<Integer> read = client.transact(TransactTest::total);
    assertThat(read.orThrow()).isEqualTo(7);
    assertThat(read.outcome()).isEqualTo(new Outcome.Committed(OrderId.of(1), List.of(), Map.of()));
    assertThat(journal.lastOrder()).isEqualTo(1);
  }

  @Test
  void aScanFetchesPageAfterPageAtOneOrderId() {
    IntStream.range(0, 7).forEach(i -> client.commit(put(Key.of("row" + i), "v")).orThrow());
    Snapshot snapshot = client.snapshot();
    assertThat(snapshot.scan(KeyRange.prefix("row")).map(row -> row.key().text()))
        .containsExactly("row0", "row1", "row2", "row3", "row4", "row5", "row6");
    assertThat(snapshot.order()).isEqualTo(OrderId.of(7));
  }

  @Test
  void manyKeysComeInTheOrderAskedForWithoutThoseThatAreMissing() {
    client.commit(put(Key.of("a"), "1")).orThrow();
    client.commit(put(Key.of("b"), "2")).orThrow();
    assertThat(
            client
                .snapshot(Consistency.latest())
                .getAll(List.of(Key.of("b"), Key.of("no"), Key.of("a")))
                .keySet())
        .containsExactly(Key.of("b"), Key.of("a"));
  }

  @Test
  void aReplicaTellsItsStatus() {
    client.commit(put(TOTAL, "1")).orThrow();
    ReplicaStatus status = client.admin().status(store.address());
    assertThat(status.role()).isEqualTo(ReplicaStatus.Role.LEADER);
    assertThat(status.current()).isEqualTo(OrderId.of(1));
  }

  @Test
  void aWriteAfterTheBodyIsRefused() {
    TransactionView escaped = client.transact(view -> view).orThrow();
    assertThatThrownBy(() -> increment(escaped)).hasMessageContaining("has ended");
  }

  @Test
  void aBodyMayWriteFromSeveralThreads() {
    client
        .transact(view -> {
          IntStream.range(0, 4_000)
              .parallel()
              .forEach(i -> view.put(Key.of("k" + i), Value.of("")));
          return true;
        })
        .orThrow();
    assertThat(journal.puts()).hasSize(4_000);
  }

  @Test
  @SuppressWarnings("FutureReturnValueIgnored") // thenCompose takes the inner future
  void aCallerMayReuseItsKeysWhileAReadIsUnderWay() {
    client.commit(put(TOTAL, "1")).orThrow();
    List<Key> keys = new ArrayList<>(List.of(TOTAL));
    var rows =
        store
            .callback(
                client,
                () -> {
                  var read = client.snapshot().getAllAsync(keys);
                  keys.clear();
                  return read;
                })
            .thenCompose(read -> read);
    assertThat(rows.join()).containsOnlyKeys(TOTAL);
  }
}
