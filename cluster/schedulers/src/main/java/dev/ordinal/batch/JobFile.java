package dev.ordinal.batch;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.RetryRule;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.common.Printable;
import dev.ordinal.engine.work.WorkOptions;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Precedence;
import dev.ordinal.manager.model.WorkOption;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.JsonInput;
import dev.ordinal.terminal.TextLines;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads a file of jobs in JSON Lines, or as one JSON array. The fields are the arguments of {@code
 * batch submit}.
 */
final class JobFile {

  private static final String FORM =
      "each line must be one JSON object, such as {\"name\": \"a\", \"definition\": \"hello\"},"
          + " or the file one array of them";

  /**
   * The longest file. All jobs are in memory, so that none is submitted before the last is checked.
   */
  private static final int CHARACTERS_MAX = 100_000_000;

  private static final int JOB_CHARACTERS_MAX = 64 << 10;

  private static final JsonMapper MAPPER =
      JsonInput.strict().disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

  private JobFile() {}

  /**
   * One job of the file. A table with a gap has floating-point numbers, so pandas writes {@code
   * 128.0} for 128.
   */
  private record Line(
      @Nullable String name,
      @Nullable String definition,
      @Nullable String image,
      @Nullable List<String> command,
      @Nullable Double count,
      boolean gang,
      boolean array,
      @Nullable List<String> after,
      @Nullable List<String> afterEach,
      double priority,
      @JsonDeserialize(using = NumberOrText.class) @Nullable String precedence,
      @Nullable String share,
      double retries,
      @Nullable List<Double> retryOn,
      @Nullable List<Double> failOn,
      @JsonDeserialize(using = NumberOrText.class) @Nullable String deadline,
      @JsonDeserialize(using = NumberOrText.class) @Nullable String cpu,
      @JsonDeserialize(using = NumberOrText.class) @Nullable String memory,
      @JsonDeserialize(using = NumberOrText.class) @Nullable String gpus,
      @Nullable List<String> gpuModels,
      @Nullable String strategy,
      @JsonDeserialize(contentUsing = NumberOrText.class) @Nullable SortedMap<String, String> env,
      @JsonDeserialize(contentUsing = NumberOrText.class)
          @Nullable SortedMap<String, String> environment,
      @Nullable SortedMap<String, String> tags,
      @JsonAnySetter @JsonSetter(contentNulls = Nulls.SET) Map<String, JsonNode> others) {
    JobRequest request(String cluster) {
      WorkOptions options = workOptions(others);
      double seconds =
          requireNonNullElse(amount("deadline", deadline, new Grammar.LongSeconds()), 0.0);
      Double units = amount("cpu", cpu, new Grammar.Cpu());
      Double mebibytes = amount("memory", memory, new Grammar.Mebibytes());
      if (seconds > JobRequest.DEADLINE_SECONDS_MAX || seconds != Math.rint(seconds)) {
        throw new IllegalArgumentException(
            "a deadline is at most %d seconds, and whole, not %s"
                .formatted(JobRequest.DEADLINE_SECONDS_MAX, deadline));
      } else if (image != null && definition != null) {
        throw new IllegalArgumentException("give the field 'definition' or 'image', not both");
      } else if (env != null && environment != null) {
        throw new IllegalArgumentException("give the field 'env' or 'environment', not both");
      }
      return JobRequest.builder(
              cluster,
              image == null
                  ? required("definition", definition)
                  : ImageDefinitions.reference(image))
          .command(requireNonNullElse(command, List.of()))
          .count(count == null ? 1 : whole("count", count))
          .gang(gang)
          .priority(whole("priority", priority))
          .precedence(precedence == null ? null : Precedence.parse(plain(precedence)))
          .share(requireNonNullElse(share, Entitlement.DEFAULT_SHARE))
          .retries(whole("retries", retries))
          .deadlineSeconds((long) seconds)
          .settings(
              new TaskSettings(
                  units == null ? null : whole("cpu", units),
                  mebibytes == null ? null : whole("memory", mebibytes),
                  gpus,
                  gpuModels,
                  strategy,
                  env == null ? environment : env))
          .options(
              JobOptions.of(
                      array,
                      requireNonNullElse(after, List.of()),
                      requireNonNullElse(afterEach, List.of()),
                      RetryRule.ofCodes(codes("retryOn", retryOn), codes("failOn", failOn)))
                  .tagged(requireNonNullElse(tags, new TreeMap<>())))
          .build()
          .with(options);
    }
  }

  /** Reads the fields that a {@link Line} does not name. */
  private static WorkOptions workOptions(Map<String, JsonNode> fields) {
    WorkOptions options = WorkOptions.NONE;
    for (Map.Entry<String, JsonNode> field : fields.entrySet()) {
      WorkOption option =
          WorkOption.ofField(field.getKey()).orElseThrow(() -> unknown(field.getKey()));
      JsonNode value = field.getValue();
      if (!value.isNull() && !fits(option.type(), value)) {
        throw new IllegalArgumentException(expectation(field.getKey(), JsonInput.shown(value)));
      }
      options = options.with(option, value.isNull() ? null : plain(value.asString()));
    }
    return options;
  }

  private static boolean fits(WorkOption.Type type, JsonNode value) {
    boolean isText = value.isString() && !value.stringValue().isBlank();
    return switch (type) {
      case SWITCH -> value.isBoolean();
      case NAME -> isText;
      case TIME -> isText || value.isNumber();
    };
  }

  private static IllegalArgumentException unknown(String field) {
    String own =
        Stream.of(Line.class.getRecordComponents())
            .map(RecordComponent::getName)
            .filter(name -> !name.equals("others") && !name.equals("environment"))
            .collect(Collectors.joining(", "));
    return new IllegalArgumentException(
        "there is no field '%s'; the fields are %s, %s"
            .formatted(field, own, WorkOption.names(WorkOption::field)));
  }

  /** Reads a number of JSON, or a text with a unit. */
  private static @Nullable Double amount(
      String field, @Nullable String text, Grammar<? extends Number> grammar) {
    if (text == null) {
      return null;
    } else if (text.isBlank()) {
      throw new IllegalArgumentException(expectation(field, '"' + text + '"'));
    }
    String plain = text.strip();
    try {
      return plain.matches("[-+.\\deE]+")
          ? Double.parseDouble(plain)
          : grammar.parse(plain).doubleValue();
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(
          "the field '%s' is wrong: %s".formatted(field, wrong.getMessage()), wrong);
    }
  }

  private static int whole(String field, double number) {
    if (number != (int) number) {
      throw new IllegalArgumentException(expectation(field, String.valueOf(number)));
    }
    return (int) number;
  }

  private static List<Integer> codes(String field, @Nullable List<Double> numbers) {
    return numbers == null ? List.of() : numbers.stream().map(each -> whole(field, each)).toList();
  }

  private static String plain(String numberOrText) {
    return numberOrText.replaceFirst("^(\\d+)\\.0$", "$1");
  }

  /**
   * Returns the requests by name, in the order of the file.
   *
   * @param file what to call it in messages
   * @throws IllegalArgumentException that names the first wrong line
   */
  static SequencedMap<String, JobRequest> read(String file, InputStream in, String cluster)
      throws IOException {
    SequencedMap<String, JobRequest> requests = new LinkedHashMap<>();
    try (JsonParser parser = MAPPER.createParser(text(file, in))) {
      try {
        JsonToken token = next(parser);
        boolean isArray = token == JsonToken.START_ARRAY;
        for (token = isArray ? next(parser) : token; token != null; token = next(parser)) {
          if (token != JsonToken.END_ARRAY) {
            add(requests, parse(parser), cluster);
          }
        }
      } catch (IllegalArgumentException wrong) {
        throw at(file, parser.currentTokenLocation().getLineNr(), wrong);
      }
    }
    return requests;
  }

  private static String text(String file, InputStream in) throws IOException {
    TextLines lines = new TextLines(in, CHARACTERS_MAX);
    StringBuilder text = new StringBuilder();
    try {
      for (String line = lines.next(); line != null; line = lines.next()) {
        if (text.length() + line.length() > CHARACTERS_MAX) {
          throw tooLarge();
        }
        text.append(line.strip()).append('\n');
      }
    } catch (IllegalArgumentException wrong) {
      throw at(file, lines.number(), wrong);
    }
    return text.toString();
  }

  private static IllegalArgumentException at(
      String file, long line, IllegalArgumentException wrong) {
    return new IllegalArgumentException(
        Printable.line("%s line %d: %s".formatted(file, line, wrong.getMessage())), wrong);
  }

  private static IllegalArgumentException tooLarge() {
    return new IllegalArgumentException(
        "a file has at most %d jobs and %d characters".formatted(Jobs.JOBS_MAX, CHARACTERS_MAX));
  }

  private static @Nullable JsonToken next(JsonParser parser) {
    try {
      return parser.nextToken();
    } catch (JacksonException malformed) {
      throw new IllegalArgumentException(FORM, malformed);
    }
  }

  private static void add(Map<String, JobRequest> requests, Line line, String cluster) {
    String name = JobRequest.checkedName(required("name", line.name));
    if (requests.put(name, line.request(cluster)) != null) {
      throw new IllegalArgumentException("an earlier job is named %s too".formatted(name));
    } else if (requests.size() > Jobs.JOBS_MAX) {
      throw tooLarge();
    }
  }

  private static Line parse(JsonParser parser) {
    if (parser.currentToken() != JsonToken.START_OBJECT) {
      throw new IllegalArgumentException(FORM);
    }
    long start = parser.currentLocation().getCharOffset();
    try {
      Line line = MAPPER.readValue(parser, Line.class);
      if (parser.currentLocation().getCharOffset() - start > JOB_CHARACTERS_MAX) {
        throw new IllegalArgumentException(
            "a job has at most %d characters".formatted(JOB_CHARACTERS_MAX));
      }
      return line;
    } catch (JacksonException malformed) {
      throw new IllegalArgumentException(
          malformed.getPath().isEmpty()
              ? "the JSON is not valid: " + malformed.getOriginalMessage()
              : expectation(
                  malformed.getPath().getFirst().getPropertyName(), JsonInput.shown(parser)),
          malformed);
    }
  }

  private static String expectation(String field, String found) {
    String kind =
        switch (field) {
          case "command", "gpuModels", "after", "afterEach" -> "a list of strings";
          case "retryOn", "failOn" -> "a list of exit codes";
          case "env", "environment", "tags" -> "an object with one string for each name";
          case "gang", "array", "distinctInstance", "enableExecuteCommand" -> "true or false";
          case "gpus" -> "a number";
          case "precedence" -> "a number or a string";
          case "name", "image", "definition", "share", "strategy", "sameAttribute", "scheduler" ->
              "a string";
          case "cpu", "memory", "deadline", "timeLimit", "lostAfter" ->
              "a whole number of at most 9 digits, or a string with a unit";
          default -> "a whole number of at most 9 digits";
        };
    return "the field '%s' must be %s, but has %s".formatted(field, kind, found);
  }

  private static String required(String field, @Nullable String value) {
    if (value == null) {
      throw new IllegalArgumentException("the field '%s' is missing".formatted(field));
    }
    return value;
  }
}
