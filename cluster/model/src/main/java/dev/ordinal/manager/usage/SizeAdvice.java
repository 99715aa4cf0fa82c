package dev.ordinal.manager.usage;

import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says which size would have been enough for the tasks of a job. */
public final class SizeAdvice {
  /** The advice lies a tenth above the peak, because runs differ. */
  private static final int MARGIN_DIVISOR = 10;

  /** Docker takes no smaller limits. */
  private static final long MEMORY_MIN = 6;

  private static final long CPU_MIN = 2;

  /** A smaller number without its unit draws a warning. */
  private static final long BARE_UNITS_MIN = 100;

  private SizeAdvice() {}

  /** Judges by the tasks that have succeeded. It is empty if none was measured. */
  public static Optional<String> of(
      List<Task> tasks, Function<String, Optional<TaskDefinition>> definitions) {
    Optional<Task> killed = tasks.stream().filter(SizeAdvice::ranOutOfMemory).findFirst();
    if (killed.isPresent()) {
      return killed.map(
          task -> "A task ran out of memory, so %s MiB were not enough.".formatted(task.memory()));
    }
    List<Task> done =
        tasks.stream()
            .filter(task ->
                TaskTotals.of(task).peakMemory() != null
                    && AttemptEnd.of(task, definitions).isSuccess())
            .toList();
    List<String> peaks = new ArrayList<>();
    List<String> options = new ArrayList<>();
    highest(done, TaskTotals::peakCpu)
        .ifPresent(peak -> {
          peaks.add("%d of %s CPU units".formatted(peak, done.getFirst().cpu()));
          long units = enough(peak, CPU_MIN, done.getFirst().cpu());
          options.add("--cpu " + units + (units < BARE_UNITS_MIN ? "units" : ""));
        });
    highest(done, TaskTotals::peakMemory)
        .ifPresent(peak -> {
          peaks.add("%d of %s MiB".formatted(peak, done.getFirst().memory()));
          options.add("--memory " + enough(peak, MEMORY_MIN, done.getFirst().memory()));
        });
    highest(done, TaskTotals::peakGpuMemory).ifPresent(peak -> peaks.add(peak + " MiB on GPUs"));
    return options.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "The peak of %s was %s. %s would have been enough.%s"
                .formatted(
                    Phrases.count(done.size(), "measured task"),
                    String.join(" and ", peaks),
                    String.join(" ", options),
                    done.stream().anyMatch(SizeAdvice::wasAtItsCpu)
                        ? " A task used all its CPU, so more may make it faster."
                        : ""));
  }

  /** A limit hides how much a task would have used. */
  private static boolean wasAtItsCpu(Task task) {
    Long peak = TaskTotals.of(task).peakCpu();
    long asked = task.cpu() == null ? 0 : Long.parseLong(task.cpu());
    return peak != null && Math.abs(peak - asked) < asked / MARGIN_DIVISOR;
  }

  /** The margin stops at a size that has proved to be enough. */
  private static long enough(long peak, long least, @Nullable String asked) {
    long size = Math.max(least, peak + Math.ceilDiv(peak, MARGIN_DIVISOR));
    long given = asked == null ? 0 : Long.parseLong(asked);
    return given > 0 && peak <= given ? Math.min(size, given) : size;
  }

  private static Optional<Long> highest(
      List<Task> tasks, Function<TaskTotals, @Nullable Long> figure) {
    return tasks.stream()
        .flatMap(task -> Stream.ofNullable(figure.apply(TaskTotals.of(task))))
        .max(Long::compare);
  }

  private static boolean ranOutOfMemory(Task task) {
    return task.progress().containers().stream()
        .anyMatch(each -> String.valueOf(each.reason()).startsWith("OutOfMemoryError"));
  }
}
