package dev.ordinal.manager.diagnosis;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import java.time.Duration;
import java.util.List;

/** Short forms of IDs, times and counts, for sentences and tables. */
public final class Phrases {
  /** How much of an ID is shown. */
  public static final int ID_LENGTH = 8;

  private static final int NAMES_MAX = 5;

  private Phrases() {}

  public static String shortId(String id) {
    return id.substring(0, Math.min(id.length(), ID_LENGTH));
  }

  /** {@code family:revision}. */
  public static String definition(String arn) {
    return Realm.name(Realm.Kind.TASK_DEFINITION, arn);
  }

  /** The time between two moments in one unit, such as {@code 3 min}; never negative. */
  public static String between(Moment from, Moment to) {
    Duration time = Duration.ofMillis(Math.max(0, to.millis() - from.millis()));
    if (time.toDays() > 1) {
      return time.toDays() + " d";
    } else if (time.toHours() > 1) {
      return time.toHours() + " h";
    }
    return time.toMinutes() > 1 ? time.toMinutes() + " min" : time.toSeconds() + " s";
  }

  /** {@code 1 task}, {@code 2 tasks}. */
  public static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** The first few names, and the number of the others. */
  public static String some(List<String> names) {
    return names.size() <= NAMES_MAX
        ? String.join(", ", names)
        : "%s and %d more".formatted(some(names.subList(0, NAMES_MAX)), names.size() - NAMES_MAX);
  }

  /** The first {@code most} characters; the last one is an ellipsis if some are left out. */
  public static String cut(String text, int most) {
    return text.codePointCount(0, text.length()) <= most
        ? text
        : text.substring(0, text.offsetByCodePoints(0, most - 1)) + "…";
  }

  /** Ends quoted text with one full stop. */
  static String sentence(String text) {
    String stripped = text.strip();
    return stripped.endsWith(".") ? stripped : stripped + ".";
  }
}
