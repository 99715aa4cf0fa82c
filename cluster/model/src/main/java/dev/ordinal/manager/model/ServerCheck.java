package dev.ordinal.manager.model;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import com.google.common.primitives.Ints;
import dev.ordinal.common.Internal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A health check that the agent makes from outside a container, as a load balancer does.
 *
 * @param port of the container
 * @param path with its query
 * @param statuses the HTTP statuses that pass
 * @param startPeriod failures this soon after the start do not count, until a check passes
 */
@Internal
public record ServerCheck(
    Protocol protocol,
    int port,
    String path,
    ImmutableRangeSet<Integer> statuses,
    Duration interval,
    Duration timeout,
    int retries,
    Duration startPeriod) {
  /** A client's error shows a working server, and so does a method or version that it lacks. */
  static final String NO_SERVER_ERROR = "200-499,501,505";

  private static final int LENGTH_MAX = 1_200;
  private static final List<String> SETTINGS =
      List.of("interval", "timeout", "retries", "start-period", "status");
  private static final Pattern TARGET =
      Pattern.compile("(http|tcp|auto)://:([1-9]\\d{0,4})(/[!-~]*)?");
  private static final Pattern STATUSES = Pattern.compile("([2-5]\\d\\d)(?:-([2-5]\\d\\d))?");

  /** How a server is asked. */
  public enum Protocol {
    HTTP,
    /** The server only has to accept a connection. */
    TCP,
    /** The agent finds out whether the server speaks HTTP. */
    AUTO
  }

  /**
   * Reads a text such as {@code http://:80/healthz interval=5}.
   *
   * @throws EcsException says what is wrong with it
   */
  public static ServerCheck parse(String text) {
    List<String> words = List.of(text.strip().split("\\s+", -1));
    Matcher target = TARGET.matcher(words.getFirst());
    if (text.length() > LENGTH_MAX) {
      throw invalid("has at most %d characters, not %d".formatted(LENGTH_MAX, text.length()));
    } else if (!target.matches()) {
      throw invalid(
          "begins with http://:PORT/PATH, tcp://:PORT or auto://:PORT, or is none, not '%s'"
              .formatted(words.getFirst()));
    }
    Protocol protocol = Protocol.valueOf(target.group(1).toUpperCase(Locale.ROOT));
    Map<String, String> settings = settings(words.subList(1, words.size()));
    if (protocol != Protocol.HTTP && (target.group(3) != null || settings.containsKey("status"))) {
      throw invalid("has a path or a status only with http://, not in '%s'".formatted(text));
    }
    return new ServerCheck(
        protocol,
        Integer.parseInt(target.group(2)),
        Objects.requireNonNullElse(target.group(3), "/"),
        statuses(
            settings.getOrDefault(
                "status", protocol == Protocol.HTTP ? "200-399" : NO_SERVER_ERROR)),
        Duration.ofSeconds(number(settings, "interval", 10, Range.closed(1, 300))),
        Duration.ofSeconds(number(settings, "timeout", 15, Range.closed(1, 120))),
        number(settings, "retries", 3, Range.closed(1, 10)),
        Duration.ofSeconds(number(settings, "start-period", 60, Range.closed(0, 3_600))));
  }

  private static Map<String, String> settings(List<String> words) {
    Map<String, String> settings = new TreeMap<>();
    for (String word : words) {
      String[] parts = word.split("=", 2);
      if (parts.length < 2 || !SETTINGS.contains(parts[0])) {
        throw invalid(
            "has the settings %s, each as NAME=VALUE, not '%s'"
                .formatted(String.join(", ", SETTINGS), word));
      } else if (settings.put(parts[0], parts[1]) != null) {
        throw invalid("sets %s twice".formatted(parts[0]));
      }
    }
    return settings;
  }

  private static int number(
      Map<String, String> settings, String name, int usual, Range<Integer> allowed) {
    String text = settings.getOrDefault(name, Integer.toString(usual));
    Integer number = Ints.tryParse(text);
    if (number == null || !allowed.contains(number)) {
      throw invalid(
          "needs a whole number from %d to %d for %s, not '%s'"
              .formatted(allowed.lowerEndpoint(), allowed.upperEndpoint(), name, text));
    }
    return number;
  }

  private static ImmutableRangeSet<Integer> statuses(String text) {
    RangeSet<Integer> all = TreeRangeSet.create();
    for (String item : text.split(",", -1)) {
      Matcher range = STATUSES.matcher(item);
      if (!range.matches()
          || (range.group(2) != null && range.group(2).compareTo(range.group(1)) < 0)) {
        throw invalid("needs a status such as 200 or 200-299,401, not '%s'".formatted(text));
      }
      String last = Objects.requireNonNullElse(range.group(2), range.group(1));
      all.add(Range.closed(Integer.parseInt(range.group(1)), Integer.parseInt(last)));
    }
    return ImmutableRangeSet.copyOf(all);
  }

  private static EcsException invalid(String rule) {
    return EcsException.client("The label %s %s.", DockerLabels.HEALTH_CHECK, rule);
  }

  /** The longest time from a container's start to its first verdict. */
  public Duration verdictTime() {
    return interval.plus(timeout).multipliedBy(retries).plus(startPeriod);
  }
}
