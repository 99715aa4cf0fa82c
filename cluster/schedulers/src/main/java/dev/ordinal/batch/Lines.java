package dev.ordinal.batch;

import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.plan.Turn;
import dev.ordinal.common.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes jobs in lines of text. */
final class Lines {
  static final String HEAD = line("JOB", "STATE", "DONE", "PRIORITY", "SHARE");

  private Lines() {}

  /**
   * The line for a job.
   *
   * @param turn what the job gets now; empty: it has nothing to start
   */
  static String of(Job job, Optional<Turn> turn) {
    String what =
        line(
            job.name(),
            state(job),
            "%d/%d".formatted(job.count(JobTask.State.SUCCEEDED), job.parts().size()),
            Integer.toString(job.wish().priority()),
            job.wish().share());
    String why =
        turn.map(Lines::of)
            .orElseGet(() -> job.end() == null ? "" : Printable.line(job.end().reason()));
    return (what + why).stripTrailing();
  }

  private static String line(String job, String state, String done, String priority, String share) {
    return "%-20s %-10s %7s %8s  %-12s ".formatted(job, state, done, priority, share);
  }

  private static String state(Job job) {
    End end = job.end();
    if (end != null) {
      return end.result().name();
    }
    return job.count(JobTask.State.STARTED) > 0 ? "RUNNING" : "WAITING";
  }

  /** Describes what a job gets now, and why not more. */
  static String of(Turn turn) {
    List<String> words = new ArrayList<>();
    if (!turn.places().isEmpty()) {
      words.add("starts %d tasks".formatted(turn.places().size()));
    }
    if (turn.why() != null) {
      words.add(turn.why().text());
    }
    if (turn.way() != null) {
      words.add("instances reserved for it: %d".formatted(turn.way().places().size()));
      turn.way()
          .stops()
          .forEach((job, tasks) -> words.add("stops %d tasks of %s".formatted(tasks.size(), job)));
    }
    return String.join("; ", words);
  }
}
