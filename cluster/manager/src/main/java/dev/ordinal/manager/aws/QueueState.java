package dev.ordinal.manager.aws;

import dev.ordinal.manager.model.Moment;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The row of a queue. It holds only positions; the messages are in the journal.
 *
 * @param next no event from here on was received yet
 * @param inFlight the messages that were received, but not deleted
 * @param hasRepeated whether the last receipt was that of a returning message
 */
record QueueState(EventPosition next, List<InFlight> inFlight, Moment usedAt, boolean hasRepeated) {
  static final int IN_FLIGHT_MAX = 100;

  /**
   * A message that was received.
   *
   * @param repeats how often it was received again
   * @param firstReceivedAt null in a row of release 0.5.0
   */
  record InFlight(
      EventPosition position, Moment visibleAt, int repeats, @Nullable Moment firstReceivedAt) {}

  QueueState {
    inFlight = List.copyOf(inFlight);
  }

  /** The message that has waited longest for its next delivery, if one is due. */
  Optional<EventPosition> due(Moment now) {
    return inFlight.stream()
        .filter(each -> each.visibleAt().millis() <= now.millis())
        .min(Comparator.comparingLong(each -> each.visibleAt().millis()))
        .map(InFlight::position);
  }

  /** How many new messages may be received. */
  int room() {
    return IN_FLIGHT_MAX - inFlight.size();
  }

  boolean isUnusedFor(Duration time, Moment now) {
    return now.millis() - usedAt.millis() >= time.toMillis();
  }

  Optional<InFlight> find(EventPosition message) {
    return inFlight.stream().filter(each -> each.position.equals(message)).findAny();
  }

  /** Returns the queue after new messages were received, which are hidden {@code until} then. */
  QueueState advanced(
      EventPosition position, List<EventPosition> received, Moment now, Moment until) {
    Stream<InFlight> added = received.stream().map(each -> new InFlight(each, until, 0, now));
    return new QueueState(position, Stream.concat(inFlight.stream(), added).toList(), now, false);
  }

  QueueState repeated(EventPosition message, Moment now, Moment until) {
    return new QueueState(next, hide(message, until, 1), now, true);
  }

  QueueState hiding(EventPosition message, Moment until) {
    return new QueueState(next, hide(message, until, 0), usedAt, hasRepeated);
  }

  private List<InFlight> hide(EventPosition message, Moment until, int receipts) {
    return inFlight.stream()
        .map(each ->
            each.position.equals(message)
                ? new InFlight(message, until, each.repeats + receipts, each.firstReceivedAt)
                : each)
        .toList();
  }

  QueueState without(EventPosition deleted) {
    return new QueueState(
        next,
        inFlight.stream().filter(each -> !each.position.equals(deleted)).toList(),
        usedAt,
        hasRepeated);
  }
}
