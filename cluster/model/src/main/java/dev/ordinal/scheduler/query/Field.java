package dev.ordinal.scheduler.query;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a comparison looks at.
 *
 * @param ordering how its values compare with operands
 * @param scope what its values depend on
 * @param values those of an instance, as texts; none if it has none
 * @param operand turns a text of the query into the form that is compared
 */
record Field(
    Ordering ordering,
    Scope scope,
    Function<Subject, List<String>> values,
    UnaryOperator<String> operand) {
  /** Amazon's slides used the plural, and ECS accepted it. */
  private static final List<String> ATTRIBUTE = List.of("attribute:", "attributes:");

  /** What a field or query may depend on. Each scope includes those before it. */
  enum Scope {
    ATTRIBUTES,
    AGENT,
    TASKS
  }

  private static Field of(Ordering ordering, Function<Subject, Object> value) {
    return new Field(
        ordering, Scope.AGENT, each -> List.of(value.apply(each).toString()), text -> text);
  }

  /** The field that queries call so; null: there is none. */
  static @Nullable Field named(String text) {
    String small = text.toLowerCase(Locale.ROOT);
    for (String prefix : ATTRIBUTE) {
      if (small.startsWith(prefix) && text.length() > prefix.length()) {
        return attribute(text.substring(prefix.length()));
      }
    }
    return switch (small) {
      case "task:group" ->
          new Field(
              Ordering.TEXT, Scope.TASKS, each -> List.copyOf(each.taskGroups()), same -> same);
      case "agentconnected" -> of(Ordering.TEXT, Subject::isAgentConnected);
      case "ec2instanceid" -> of(Ordering.TEXT, Subject::ec2InstanceId);
      case "agentversion" -> of(Ordering.VERSION, Subject::agentVersion);
      case "registeredat" ->
          new Field(
              Ordering.NUMBER,
              Scope.AGENT,
              each -> List.of(Long.toString(each.registeredAtMillis())),
              time -> Long.toString(millis(time)));
      case "runningtaskscount" ->
          new Field(
              Ordering.NUMBER,
              Scope.TASKS,
              each -> List.of(Integer.toString(each.runningTasksCount())),
              Field::count);
      default -> null;
    };
  }

  private static Field attribute(String name) {
    return new Field(
        Ordering.ANY,
        Scope.ATTRIBUTES,
        each -> Stream.ofNullable(each.attribute(name)).toList(),
        text -> text);
  }

  private static String count(String text) {
    try {
      return Long.toString(Long.parseLong(text));
    } catch (NumberFormatException e) {
      throw new MalformedQueryException(
          "runningTasksCount is compared with a whole number, not with " + text);
    }
  }

  /** A date, or a date and time, with or without an offset from UTC. */
  private static long millis(String text) {
    try {
      if (!text.contains("T")) {
        return LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli();
      }
      TemporalAccessor parsed = DateTimeFormatter.ISO_DATE_TIME.parse(text);
      ZoneOffset offset = parsed.query(TemporalQueries.offset());
      return LocalDateTime.from(parsed)
          .toInstant(offset == null ? ZoneOffset.UTC : offset)
          .toEpochMilli();
    } catch (DateTimeException | ArithmeticException e) {
      throw new MalformedQueryException(
          "registeredAt is compared with a time such as 2018-06-18T22:28:28Z, not with " + text);
    }
  }
}
