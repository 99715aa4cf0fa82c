package dev.ordinal.kit;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordinal.manager.placement.TaskSize;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.Topology;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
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
    @Nullable Map<String, String> tags,
    @Nullable Boolean distinctInstance,
    @Nullable String sameAttribute) {
  /** The time is a tag, which any client can write. */
  static final String TIME_TAG = "ordinal:submitted-at";

  static SubmissionRow of(Submission submission, Instant submittedAt) {
    TaskSpec spec = submission.spec();
    GpuNeed gpus = spec.gpus();
    Map<String, String> tags = new TreeMap<>(spec.tags());
    tags.putIfAbsent(TIME_TAG, submittedAt.toString());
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
        tags,
        spec.topology().distinctInstance() ? true : null,
        spec.topology().sameAttribute());
  }

  /** Throws {@link IllegalArgumentException} if the row has a time that is not valid. */
  Optional<Instant> submittedAt() {
    try {
      return Optional.ofNullable(tags).map(all -> all.get(TIME_TAG)).map(Instant::parse);
    } catch (DateTimeParseException malformed) {
      throw new IllegalArgumentException(
          "the tag '%s' is a time such as 2026-01-31T08:00:00Z, not '%s'"
              .formatted(TIME_TAG, malformed.getParsedString()),
          malformed);
    }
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
    Map<String, String> taskTags = new TreeMap<>(Objects.requireNonNullElse(tags, Map.of()));
    taskTags.remove(TIME_TAG);
    TaskSpec spec =
        new TaskSpec(
            whole("cpu", cpu),
            whole("memory", memory),
            new TaskSize(null, null, gpus, models).gpuNeed(),
            Objects.requireNonNullElse(command, List.of()),
            Objects.requireNonNullElse(environment, Map.of()),
            taskTags,
            new Topology(Boolean.TRUE.equals(distinctInstance), sameAttribute));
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
