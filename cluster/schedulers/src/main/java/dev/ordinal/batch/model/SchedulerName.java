package dev.ordinal.batch.model;

import dev.ordinal.manager.model.Entitlement;
import java.util.List;
import java.util.regex.Pattern;

/** Checks the names of the schedulers that place jobs. */
public final class SchedulerName {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,64}");
  private static final List<String> OF_OTHER_WORK =
      List.of(
          Entitlement.RUN_TASK,
          Entitlement.OF_SERVICE.scheduler(),
          Entitlement.OF_DAEMON.scheduler());

  private SchedulerName() {}

  /**
   * Returns the name of the shipped or a custom one, or throws {@link IllegalArgumentException}.
   */
  public static String checked(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "a scheduler's name has 1 to 64 letters, digits, - and _, not '%s'".formatted(name));
    } else if (OF_OTHER_WORK.contains(name)) {
      throw new IllegalArgumentException(
          "the shipped scheduler '%s' places no jobs; choose another name".formatted(name));
    }
    return name;
  }

  /** The same for a custom scheduler only. */
  public static String checkedCustom(String name) {
    if (name.equals(Job.SCHEDULER)) {
      throw new IllegalArgumentException(
          "'%s' is the shipped scheduler; choose another name".formatted(name));
    }
    return checked(name);
  }
}
