package dev.ordinal.manager.aws;

import dev.ordinal.manager.model.Moment;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The row of a queue. It holds only positions; the messages are in the journal.
 *
 * @param next no event from here on was received yet
 * @param inFlight the messages that were received, but not deleted
 */
record QueueState(EventPosition next, List<InFlight> inFlight, Moment usedAt) {
  static final int IN_FLIGHT_MAX = 100;

  record InFlight(EventPosition position, Moment visibleAt) {}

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

  QueueState at(EventPosition position, Moment now) {
    return new QueueState(position, inFlight, now);
  }

  QueueState hiding(List<EventPosition> received, Moment until) {
    Stream<InFlight> added = received.stream().map(each -> new InFlight(each, until));
    return new QueueState(next, Stream.concat(inFlight.stream(), added).toList(), usedAt);
  }

  QueueState without(EventPosition deleted) {
    return new QueueState(
        next, inFlight.stream().filter(each -> !each.position().equals(deleted)).toList(), usedAt);
  }
}
