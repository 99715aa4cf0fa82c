package dev.ordinal.engine.repair;

import com.google.common.math.LongMath;
import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Row;
import dev.ordinal.manager.catalog.Catalog;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Describes a row that disagrees with the tasks of its cluster.
 *
 * @param problem what is wrong with it, as the rest of a sentence about its key
 * @param correction null: only a person can correct it
 */
public record Discrepancy(Key key, String problem, @Nullable Group correction) {
  /**
   * Returns the key and its problem. The text quotes users' text, so escape it before you show it.
   */
  public String text() {
    return key.text() + " " + problem;
  }

  /**
   * Compares a counter with what it should be. The correction adds the difference and does not read
   * the counter. So it stays right while tasks start and stop.
   *
   * @param premises what {@code expected} depends on, besides such tasks
   */
  static Optional<Discrepancy> ofCounter(
      Catalog seen, Key key, Counter expected, Group.Builder premises) {
    Content found = seen.view().get(key).map(Row::content).orElse(null);
    if (expected.equals(found)) {
      return Optional.empty();
    }
    if (!(found instanceof Counter counter)) {
      premises.operation(Operation.delete(key)).operation(Operation.createCounter(key, expected));
      String problem =
          "is %s, and should be %d"
              .formatted(found == null ? "missing" : "no counter", expected.value());
      return Optional.of(new Discrepancy(key, problem, premises.build()));
    }
    premises
        .operation(Operation.setBounds(key, Long.MIN_VALUE, Long.MAX_VALUE).asBlind())
        .operation(
            Operation.add(key, LongMath.saturatedSubtract(expected.value(), counter.value())))
        .operation(Operation.setBounds(key, expected.low(), expected.high()).asBlind());
    String problem =
        counter.value() == expected.value()
            ? "has the bounds %d to %d, and should have %d to %d"
                .formatted(counter.low(), counter.high(), expected.low(), expected.high())
            : "is %d, and should be %d".formatted(counter.value(), expected.value());
    return Optional.of(new Discrepancy(key, problem, premises.build()));
  }
}
