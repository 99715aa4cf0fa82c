package dev.ordinal.kit;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordinal.manager.placement.TaskSize;
import dev.ordinal.scheduler.chain.GpuNeed;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Submission} as it is stored. People write these rows, so the form is flat, and only the
 * definition is required.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
record SubmissionRow(
    @Nullable String definition,
    @Nullable Number count,
    @Nullable Number priority,
    @Nullable Number cpu,
    @Nullable Number memory,
    @Nullable String gpus,
    @Nullable List<String> gpuModels,
    @Nullable List<String> command,
    @JsonAlias("env") @Nullable Map<String, String> environment,
    @Nullable Map<String, String> tags) {

  static SubmissionRow of(Submission submission) {
    TaskSpec spec = submission.spec();
    GpuNeed gpus = spec.gpus();
    return new SubmissionRow(
        submission.definition(),
        submission.count(),
        submission.priority(),
        spec.cpu(),
        spec.memory(),
        gpus == null ? null : gpus.amount(),
        gpus == null ? null : gpus.models(),
        spec.command(),
        spec.environment(),
        spec.tags());
  }

  /** A misspelled field must not start a task with other settings. */
  @JsonAnySetter
  void checkUnknown(String field, @Nullable Object value) {
    if (value != null) {
      throw new IllegalArgumentException("a submission has no field '%s'".formatted(field));
    }
  }

  /** Throws {@link IllegalArgumentException} if the row is not valid. */
  Submission submission() {
    List<String> models = Objects.requireNonNullElse(gpuModels, List.of());
    if (definition == null) {
      throw new IllegalArgumentException("the field 'definition' is missing");
    } else if (gpus == null && !models.isEmpty()) {
      throw new IllegalArgumentException("the field 'gpuModels' needs the field 'gpus'");
    }
    TaskSpec spec =
        new TaskSpec(
            whole("cpu", cpu),
            whole("memory", memory),
            new TaskSize(null, null, gpus, models).gpuNeed(),
            Objects.requireNonNullElse(command, List.of()),
            Objects.requireNonNullElse(environment, Map.of()),
            Objects.requireNonNullElse(tags, Map.of()));
    return new Submission(
        definition,
        Objects.requireNonNullElse(whole("count", count), 1),
        Objects.requireNonNullElse(whole("priority", priority), 0),
        spec);
  }

  /** The JSON reader would take a CPU of 0.5 for 0. */
  private static @Nullable Integer whole(String field, @Nullable Number number) {
    if (number != null && number.doubleValue() != number.intValue()) {
      throw new IllegalArgumentException(
          "the field '%s' is a whole number of 32 bits, not %s".formatted(field, number));
    }
    return number == null ? null : number.intValue();
  }
}
