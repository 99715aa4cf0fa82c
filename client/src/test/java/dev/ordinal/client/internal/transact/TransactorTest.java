package dev.ordinal.client.internal.transact;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.ordinal.client.CommitAttempt;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transacted;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.TransactionView;
import dev.ordinal.client.Value;
import dev.ordinal.client.internal.mirror.MirrorScope;
import dev.ordinal.client.internal.mirror.MirrorView;
import dev.ordinal.client.internal.mirror.RowTree;
import dev.ordinal.client.internal.read.ContendedKeys;
import dev.ordinal.common.Host;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A view that is at hand saves a question, and never decides what it may be wrong about. */
class TransactorTest {
  private static final Key KEY = Key.of("key");

  private final List<Transaction> committed = new ArrayList<>();
  private final Deque<Outcome> outcomes = new ArrayDeque<>();
  private int questions;

  private final Transactor transactor =
      new Transactor(
          Host.system(),
          new Transactor.Views() {
            @Override
            public ReadView current() {
              questions++;
              return view(7, "new");
            }

            @Override
            public Optional<ReadView> cached() {
              return Optional.of(view(5, "old"));
            }
          },
          transaction -> {
            committed.add(transaction);
            return new CommitAttempt(outcomes.remove(), Optional.empty());
          },
          new ContendedKeys(),
          4);

  private static ReadView view(long order, String value) {
    OrderId at = OrderId.of(order);
    Row row = Row.of(KEY, Value.of(value), at);
    return new MirrorView(
        new MirrorScope(List.of(), null),
        HistoryId.ANY,
        at,
        assertDoesNotThrow(() -> RowTree.EMPTY.with(List.of(row))));
  }

  private static String copy(TransactionView view) {
    String seen = view.get(KEY).orElseThrow().value().text();
    view.put(Key.of("copy"), Value.of(seen));
    return seen;
  }

  private static Outcome committedAt(long order) {
    return new Outcome.Committed(OrderId.of(order), List.of(), Map.of());
  }

  @Test
  void aWriteThatCommitsAsksNothing() {
    outcomes.add(committedAt(6));
    Transacted<String> done = transactor.run(TransactorTest::copy);
    assertThat(done).isEqualTo(new Transacted<>("old", committedAt(6), 1));
    assertThat(questions).isZero();
    assertThat(committed.get(0).readOrder()).contains(OrderId.of(5));
  }

  @Test
  void aWriteThatWasDecidedOnWhatHasChangedIsDecidedAgain() {
    outcomes.add(new Outcome.TooOld(OrderId.of(6), OrderId.of(7)));
    outcomes.add(committedAt(8));
    assertThat(transactor.run(TransactorTest::copy))
        .isEqualTo(new Transacted<>("new", committedAt(8), 2));
  }

  @Test
  void whatOnlyReadsIsToldWhatIsCurrent() {
    Transacted<String> read = transactor.run(view -> view.get(KEY).orElseThrow().value().text());
    assertThat(read.value()).isEqualTo("new");
    assertThat(read.outcome()).isEqualTo(committedAt(7));
    assertThat(committed).isEmpty();
  }

  @Test
  void whatABodyRefusesIsRefusedOnACurrentView() {
    outcomes.add(committedAt(8));
    Transacted<String> done =
        transactor.run(view -> {
          String seen = copy(view);
          if (seen.equals("old")) {
            throw new IllegalArgumentException("not yet");
          }
          return seen;
        });
    assertThat(done).isEqualTo(new Transacted<>("new", committedAt(8), 2));
  }
}
