package dev.ordinal.scheduler.chain;

import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Whether a task can run without its images. A {@link Need} carries this among its container
 * attributes, as a value of an attribute that no instance has.
 */
@Internal
public enum ImageNeed {
  /** Only the image says what to run, or the user has asked for the image itself. */
  REQUIRED,
  /** The task has its own commands, so a cluster without containers runs them as processes. */
  PREFERRED,
  /** The commands are meant for the host. */
  NONE;

  /** Every agent of Ordinal has this attribute, and Amazon's does not. */
  public static final String OWN_AGENT = "ecs.capability.ordinal.task-network";

  /** The instance is part of a trial on one machine, and its processes stand in for containers. */
  public static final String STAND_IN = "ecs.capability.ordinal.stand-in";

  /** Managers give this to an instance that runs processes in a cluster that has containers. */
  public static final String BESIDE_CONTAINERS = "ecs.capability.ordinal.beside-containers";

  /** What an instance lacks that cannot give a task its image. */
  public static final String RUNS_IMAGES = "ordinal.runs-images";

  /** What an instance lacks that cannot run a task on its host. */
  public static final String RUNS_PROCESSES = "ordinal.runs-processes";

  private static final List<ImageNeed> ALL = List.of(values());

  private final String attribute = "ordinal.image=" + name().toLowerCase(Locale.ROOT);

  /** Its form in a need. */
  public String attribute() {
    return attribute;
  }

  /** Reads {@link #attribute}; null: the text is another attribute. */
  static @Nullable ImageNeed of(String attribute) {
    for (ImageNeed each : ALL) {
      if (each.attribute.equals(attribute)) {
        return each;
      }
    }
    return null;
  }

  /**
   * Returns whether an instance may run such a task.
   *
   * @param has whether it has the attribute of a name
   */
  public boolean isMetBy(boolean runsContainers, Predicate<String> has) {
    if (runsContainers) {
      return this != NONE;
    } else if (this == NONE || !has.test(OWN_AGENT)) {
      return true;
    }
    return !has.test(BESIDE_CONTAINERS) && (this == PREFERRED || has.test(STAND_IN));
  }

  /** The name of what an instance lacks that does not meet it. */
  public String lack() {
    return this == NONE ? RUNS_PROCESSES : RUNS_IMAGES;
  }
}
