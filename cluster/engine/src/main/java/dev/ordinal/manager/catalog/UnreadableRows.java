package dev.ordinal.manager.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.common.Internal;
import dev.ordinal.common.Printable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.exc.InvalidNullException;
import tools.jackson.databind.exc.MismatchedInputException;

/** Leaves out rows that cannot be read, and logs each once. Any client can write such a row. */
@Internal
public final class UnreadableRows {
  private static final Logger LOG = LoggerFactory.getLogger(UnreadableRows.class);

  /** Beyond this many rows, some are logged again. */
  private static final int REMEMBERED_MAX = 100_000;

  private static final int PROBLEM_LENGTH_MAX = 300;

  /** The hash of the problem that was logged last, by key. */
  private final Cache<String, Integer> logged =
      Caffeine.newBuilder().maximumSize(REMEMBERED_MAX).executor(Runnable::run).build();

  /** Runs {@code read}, which interprets the row with this key. Empty: it has failed. */
  public <T> Optional<T> tolerating(Supplier<String> key, Supplier<Optional<T>> read) {
    try {
      return read.get();
    } catch (RuntimeException failure) {
      String _ = log(key.get(), failure);
      return Optional.empty();
    }
  }

  /** The same for a reader that must not take the row for absent. */
  <T> T naming(Supplier<String> key, Supplier<T> read) {
    try {
      return read.get();
    } catch (RuntimeException failure) {
      throw new UnreadableRowException(key.get(), log(key.get(), failure), failure);
    }
  }

  /** Returns the problem. */
  private String log(String key, RuntimeException failure) {
    String problem = problem(failure);
    Integer before = logged.asMap().put(key, problem.hashCode());
    if (before == null || before != problem.hashCode()) {
      LOG.atWarn()
          .addKeyValue("key", Printable.of(key))
          .addKeyValue("problem", Printable.line(problem))
          .log("a row is unreadable, so it is left out; correct or delete it");
    }
    return problem;
  }

  /**
   * What is wrong with a row. A failure of the store says nothing about it, and is thrown again.
   */
  static String problem(RuntimeException failure) {
    if (failure instanceof OrdinalException) {
      throw failure;
    }
    Throwable cause = Throwables.getRootCause(failure);
    String text =
        cause instanceof JacksonException json
            ? inJson(json)
            : Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    if (cause instanceof NullPointerException) {
      text = "a value is missing: " + text;
    }
    return Ascii.truncate(text, PROBLEM_LENGTH_MAX, "...");
  }

  private static String inJson(JacksonException failure) {
    String field =
        failure.getPath().stream()
            .map(JacksonException.Reference::getPropertyName)
            .filter(Objects::nonNull)
            .collect(Collectors.joining("."));
    return (field.isEmpty() ? "" : "field '%s': ".formatted(field))
        + expectation(failure).orElseGet(failure::getOriginalMessage);
  }

  /** Names the JSON type that a field needs, where the reader would name a Java class. */
  private static Optional<String> expectation(JacksonException failure) {
    if (!(failure instanceof MismatchedInputException wrong)
        || wrong instanceof InvalidNullException
        || wrong.getTargetType() == null) {
      return Optional.empty();
    }
    Class<?> type = wrong.getTargetType();
    if (type == Number.class) {
      return Optional.of("it must be a number, without a unit");
    } else if (List.class.isAssignableFrom(type)) {
      return Optional.of("it must be a list in square brackets");
    }
    return Map.class.isAssignableFrom(type)
        ? Optional.of("it must be an object in braces")
        : Optional.empty();
  }
}
