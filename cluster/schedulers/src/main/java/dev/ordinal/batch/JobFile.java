package dev.ordinal.batch;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonAlias;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.common.Printable;
import dev.ordinal.engine.work.LimitTags;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Precedence;
import dev.ordinal.scheduler.chain.Topology;
import dev.ordinal.terminal.TextLines;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;

/** Reads a file of jobs in JSON Lines. The fields are the arguments of {@code batch submit}. */
final class JobFile {
  static final String FIELDS =
      "name, definition, command, count, gang, priority, precedence, share, retries, deadline,"
          + " timeLimit, lostAfter, cpu, memory, gpus, gpuModels, strategy, distinctInstance,"
          + " sameAttribute and env";

  /** All jobs are in memory, so that none is submitted before the last is checked. */
  private static final int CHARACTERS_MAX = 100_000_000;

  private static final int LINE_BYTES_MAX = 64 << 10;

  private static final JsonMapper MAPPER =
      Times.MILLIS
          .mapper()
          .rebuild()
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .build();

  private JobFile() {}

  private record Line(
      @Nullable String name,
      @Nullable String definition,
      @Nullable List<String> command,
      @Nullable Integer count,
      boolean gang,
      boolean distinctInstance,
      @Nullable String sameAttribute,
      int priority,
      @Nullable String precedence,
      @Nullable String share,
      int retries,
      long deadline,
      @Nullable String timeLimit,
      @Nullable String lostAfter,
      @Nullable Integer cpu,
      @Nullable Integer memory,
      @Nullable String gpus,
      @Nullable List<String> gpuModels,
      @Nullable String strategy,
      @JsonAlias("environment") @Nullable SortedMap<String, String> env) {
    JobRequest request(String cluster) {
      if (deadline > JobRequest.DEADLINE_SECONDS_MAX) {
        throw new IllegalArgumentException(
            "a deadline is at most %d seconds, not %d"
                .formatted(JobRequest.DEADLINE_SECONDS_MAX, deadline));
      }
      return new JobRequest(
          cluster,
          required("definition", definition),
          requireNonNullElse(command, List.of()),
          requireNonNullElse(count, 1),
          gang,
          priority,
          requireNonNullElse(share, Entitlement.DEFAULT_SHARE),
          retries,
          deadline,
          new TaskSettings(
              cpu,
              memory,
              gpus,
              gpuModels,
              strategy,
              env,
              new Topology(distinctInstance, sameAttribute)),
          precedence == null ? null : Precedence.parse(precedence),
          LimitTags.parse(timeLimit, lostAfter));
    }
  }

  /**
   * The requests by name, in the order of the file.
   *
   * @param file what to call it in messages
   * @throws IllegalArgumentException that names the first wrong line
   */
  static SequencedMap<String, JobRequest> read(String file, InputStream in, String cluster)
      throws IOException {
    SequencedMap<String, JobRequest> wishes = new LinkedHashMap<>();
    TextLines lines = new TextLines(in, LINE_BYTES_MAX);
    long characters = 0;
    try {
      for (String text = lines.next(); text != null; text = lines.next()) {
        characters += text.length() + 1;
        if (!text.isBlank()) {
          add(wishes, parse(text.strip()), cluster);
        }
        if (wishes.size() > Jobs.JOBS_MAX || characters > CHARACTERS_MAX) {
          throw new IllegalArgumentException(
              "a file has at most %d jobs and %d characters"
                  .formatted(Jobs.JOBS_MAX, CHARACTERS_MAX));
        }
      }
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(
          Printable.line("%s line %d: %s".formatted(file, lines.number(), wrong.getMessage())),
          wrong);
    }
    return wishes;
  }

  private static void add(Map<String, JobRequest> wishes, Line line, String cluster) {
    String name = JobRequest.checkedName(required("name", line.name));
    if (wishes.put(name, line.request(cluster)) != null) {
      throw new IllegalArgumentException("an earlier job is named %s too".formatted(name));
    }
  }

  private static Line parse(String text) {
    if (!text.startsWith("{") || !text.endsWith("}")) {
      throw new IllegalArgumentException(
          "each line must be one JSON object,"
              + " such as {\"name\": \"a\", \"definition\": \"hello\"}");
    }
    try {
      return MAPPER.readValue(text, Line.class);
    } catch (UnrecognizedPropertyException unknown) {
      throw new IllegalArgumentException(
          "there is no field '%s'; the fields are %s".formatted(unknown.getPropertyName(), FIELDS),
          unknown);
    } catch (JacksonException malformed) {
      throw new IllegalArgumentException(
          malformed.getPath().isEmpty()
              ? "the JSON is not valid: " + malformed.getOriginalMessage()
              : expectation(malformed.getPath().getFirst().getPropertyName()),
          malformed);
    }
  }

  private static String expectation(String field) {
    String kind =
        switch (field) {
          case "command", "gpuModels" -> "a list of strings";
          case "env", "environment" -> "an object with one string for each name";
          case "gang", "distinctInstance" -> "true or false";
          case "gpus" -> "a number";
          case "precedence", "timeLimit", "lostAfter" -> "a number or a string";
          case "name", "definition", "share", "strategy", "sameAttribute" -> "a string";
          default -> "a whole number of at most 9 digits";
        };
    return "the field '%s' must be %s".formatted(field, kind);
  }

  private static String required(String field, @Nullable String value) {
    if (value == null) {
      throw new IllegalArgumentException("the field '%s' is missing".formatted(field));
    }
    return value;
  }
}
