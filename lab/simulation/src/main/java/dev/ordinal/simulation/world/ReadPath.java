package dev.ordinal.simulation.world;

import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.driver.Clocks;
import dev.ordinal.consensus.driver.Freshness;
import java.util.HashMap;
import java.util.Map;

/**
 * Where callers read, as the server's desk is in production: the core is asked only for what the
 * last word of a leader does not cover.
 */
final class ReadPath {
  /** {@code time} is that of the world, which no replica knows. */
  private record Asked(Clocks.Moment when, long time, long missingMax) {}

  private final WorldContext context;
  private final Machine machine;
  private final ReplicaProcess process;
  private final ApplyQueue applying;
  private final Freshness freshness;
  private final Map<Long, Asked> asked = new HashMap<>();

  /** When the question left that was answered so. */
  private final Map<RequestAnswer.ReadableAt, Long> askedAt = new HashMap<>();

  ReadPath(WorldContext context, Machine machine, ReplicaProcess process, ApplyQueue applying) {
    this.context = context;
    this.machine = machine;
    this.process = process;
    this.applying = applying;
    this.freshness = new Freshness(machine.clock().clocks());
  }

  void read(Reading reading) {
    RequestAnswer.ReadableAt known =
        freshness.within(reading.ageMax(), word -> applying.shows(word, reading.missingMax()));
    long now = context.now();
    if (known != null) {
      long since = now - machine.clock().moments(reading.ageMax());
      long when = askedAt.getOrDefault(known, 0L);
      context.oracle().boundedReads().onBelieved(machine.number(), when, since);
      applying.read(reading.ticket(), known, reading.missingMax());
    } else {
      asked.put(reading.ticket(), new Asked(freshness.now(), now, reading.missingMax()));
      context.oracle().onReadRequested(reading.ticket());
      process.post(new Event.ReadRequested(reading.ticket(), reading.deadline()));
    }
  }

  /** The core has confirmed a read. */
  void confirmed(long ticket, RequestAnswer.ReadableAt readable) {
    Asked read = asked.remove(ticket);
    if (read == null) {
      throw new IllegalStateException("nobody reads with ticket " + ticket);
    }
    freshness.confirmed(read.when(), readable);
    askedAt.merge(readable, read.time(), Math::max);
    applying.read(ticket, readable, read.missingMax());
  }
}
