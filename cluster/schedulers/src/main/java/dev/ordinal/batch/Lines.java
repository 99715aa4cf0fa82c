package dev.ordinal.batch;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.batch.model.Dependency;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.common.Printable;
import dev.ordinal.engine.preemption.plan.PreemptionPlan;
import dev.ordinal.engine.queue.QueueForecast.Prediction;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.waiting.Objection;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Describes jobs in lines of text. */
final class Lines {
  static final String HEAD = line("JOB", "STATE", "DONE", "PRIORITY", "SHARE");

  private Lines() {}

  /**
   * The line for a job.
   *
   * @param turn what the job gets now; empty: it has nothing to start
   */
  static String of(JobState state, Optional<Prediction> turn) {
    return of(JobLine.of(state, reason(state, turn)));
  }

  static String of(JobLine job) {
    String what =
        line(
            job.name(),
            job.state().name(),
            "%d/%d".formatted(job.succeeded(), job.count()),
            Integer.toString(job.priority()),
            job.share());
    return (what + job.reason()).stripTrailing();
  }

  /** Says what a job gets now, or why it has nothing to start. */
  static String reason(JobState state, Optional<Prediction> turn) {
    return turn.map(Lines::of).orElseGet(() -> withoutTurn(state));
  }

  private static String withoutTurn(JobState state) {
    End end = state.job().end();
    if (end != null) {
      return state.job().ending()
          ? "It ends as %s when its tasks have stopped.".formatted(end.result())
          : Printable.line(end.reason());
    }
    if (state.count(JobTask.State.HELD) > 0) {
      return held(state.job());
    } else if (state.count(JobTask.State.FAILED) > 0) {
      return Phrases.count(state.count(JobTask.State.FAILED), "task") + " failed so far.";
    }
    return state.paused() > 0 ? WaitWords.line(new WaitReason.Failing()) : "";
  }

  static String held(Job job) {
    return job.waitsFor().isEmpty()
        ? job.request().optionsOrNone().sequential()
            ? "Its tasks run one after the other."
            : "Its dependencies have succeeded."
        : "It waits for %s."
            .formatted(Phrases.some(job.waitsFor().stream().map(Dependency::job).toList()));
  }

  private static String line(String job, String state, String done, String priority, String share) {
    return "%-20s %-10s %7s %8s  %-12s ".formatted(job, state, done, priority, share);
  }

  /** Describes what a job gets now, and why not more. */
  static String of(Prediction turn) {
    return String.join(" ", of(turn, reason -> List.of(WaitWords.line(reason))));
  }

  /** The same as sentences. */
  static List<String> of(Prediction turn, Function<WaitReason, List<String>> wording) {
    List<String> words = new ArrayList<>();
    if (!turn.places().isEmpty()) {
      words.add("It starts %s.".formatted(Phrases.count(turn.places().size(), "task")));
    }
    turn.reason().map(wording).ifPresent(words::addAll);
    PreemptionPlan room = turn.room();
    if (room.slots().size() > turn.places().size()) {
      words.add(
          "Instances reserved for it: %d."
              .formatted(room.slots().stream().map(Slot::instance).distinct().count()));
    }
    Map<String, Integer> stops = new TreeMap<>();
    room.victims()
        .forEach(
            task -> stops.merge(Job.nameIn(task.group()).orElse(task.group()), 1, Integer::sum));
    stops.forEach((owner, tasks) ->
        words.add("It stops %s of %s.".formatted(Phrases.count(tasks, "task"), owner)));
    words.addAll(Objection.sentences(room.objections()));
    room.held().stream()
        .flatMap(each -> Stream.ofNullable(each.estimate()))
        .forEach(each -> words.add(WaitWords.estimate(each.start())));
    return words.stream().map(Printable::line).toList();
  }

  /** How many jobs are in each state, such as {@code 3 jobs: 1 WAITING, 2 RUNNING}. */
  static String summary(Collection<JobState.Status> jobs) {
    Multiset<JobState.Status> counts = EnumMultiset.create(jobs, JobState.Status.class);
    StringJoiner line =
        new StringJoiner(", ", Phrases.count(jobs.size(), "job") + ": ", "")
            .setEmptyValue("0 jobs");
    counts.forEachEntry((status, count) -> line.add(count + " " + status));
    return line.toString();
  }
}
