package dev.ordinal.chaos.history;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Which order ID some client had heard of by which time. */
final class Knowledge {
  private final NavigableMap<Long, Long> highestByTime = new TreeMap<>();

  /** When each of the highest was told first. */
  private final NavigableMap<Long, Long> timeByHighest = new TreeMap<>();

  Knowledge(List<SeenOperation> operations) {
    for (SeenOperation operation : operations) {
      highestByTime.merge(operation.span().ended(), told(operation), Math::max);
    }
    long highest = 0;
    for (Map.Entry<Long, Long> told : highestByTime.entrySet()) {
      highest = Math.max(highest, told.getValue());
      told.setValue(highest);
      timeByHighest.putIfAbsent(highest, told.getKey());
    }
  }

  /** The highest that anybody had been told before {@code span} began; 0: none. */
  long before(Span span) {
    Map.Entry<Long, Long> last = highestByTime.lowerEntry(span.began());
    return last == null ? 0 : last.getValue();
  }

  /** When somebody was told first that there is {@code order}, or a later one. */
  long since(long order) {
    Map.Entry<Long, Long> first = timeByHighest.ceilingEntry(order);
    return first == null ? Span.NEVER : first.getValue();
  }

  /** The order ID that an answer names, which therefore exists. */
  private static long told(SeenOperation operation) {
    return switch (operation) {
      case SeenOperation.Read read -> read.reading().order();
      case SeenOperation.Commit commit ->
          switch (commit.outcome()) {
            case Told.Committed(long order, _, _) -> order;
            case Told.Refused(long order) -> order;
            case Told.Dropped(), Told.Unknown() -> 0;
          };
    };
  }
}
