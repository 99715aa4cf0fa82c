package dev.ordinal.manager.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Change;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What is told of the journal, without a store. */
class ChangeReaderTest {
  @Test
  void whatCannotBeReadIsTheEndAndNotLeftOut() {
    List<String> told = new ArrayList<>();
    ChangeReader reader =
        new ChangeReader(
            _ -> {
              throw new IllegalStateException("the store is away");
            },
            new Documents(),
            new TransitionFollower() {
              @Override
              public void committed(Transition transition) {
                told.add("committed " + transition.changed().order());
              }

              @Override
              public void passed(long order) {
                told.add("nothing through " + order);
              }

              @Override
              public void ended(RuntimeException why) {
                told.add("the end");
              }
            });
    reader.accept(record(1, "ecs/clusters/default"));
    reader.accept(record(2, "ecs/instances/default/one"));
    reader.accept(record(3, "ecs/clusters/default"));
    reader.onProgress(OrderId.of(4));
    assertThat(told).containsExactly("committed 1", "the end");
  }

  private static JournalRecord record(long order, String key) {
    return new JournalRecord(
        OrderId.of(order),
        new JournalRecord.Author(order, 0, 0),
        Map.of(),
        List.of(
            new Change(
                Key.of(key), Row.of(Key.of(key), Value.of("{}"), OrderId.of(order)), OrderId.NONE)),
        Value.of(""),
        Optional.empty(),
        Optional.empty());
  }
}
