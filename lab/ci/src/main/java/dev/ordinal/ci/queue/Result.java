package dev.ordinal.ci.queue;

import dev.ordinal.testsupport.protocol.Reply;
import java.time.Duration;
import java.util.List;

/**
 * How a job has ended.
 *
 * @param processorTime that of its JVM and of the children that have ended; zero if unknown
 * @param printed its failures and skips
 */
public record Result(
    Job job, Reply reply, Duration took, Duration processorTime, List<String> printed) {

  public boolean failed() {
    return reply.tally().failed() > 0;
  }
}
