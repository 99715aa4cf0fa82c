package dev.ordinal.kit;

import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Need;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A submission that has not started yet.
 *
 * @param name unique in its queue
 * @param need what each of its tasks takes from an instance
 * @param submittedAt the time in its row, which later attempts keep. If the row has none, it is
 *     when this copy of the scheduler found it in the queue
 */
public record WaitingTask(
    TaskQueue queue, String name, Submission submission, Need need, Instant submittedAt) {
  public int priority() {
    return submission.priority();
  }

  public Optional<String> tag(String key) {
    return Optional.ofNullable(submission.spec().tags().get(key));
  }

  /**
   * The wish that starts it as submitted, and takes it out of the queue in the same transaction.
   */
  public Wish.Run run(Choice choice) {
    return new Wish.Run(
        name,
        submission.definition(),
        submission.count(),
        true,
        false,
        choice,
        submission.spec(),
        List.of(new RowChange<SubmissionRow>(queue.shelf(), name, null)));
  }
}
