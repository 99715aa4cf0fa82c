package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import tools.jackson.databind.JsonNode;

/**
 * The field {@code managedScaling} of a capacity provider.
 *
 * @param targetCapacity the percentage of its machines that should have work
 * @param stepMin the fewest machines that are created at once
 * @param stepMax the most machines that may be booting
 */
@Internal
public record ManagedScaling(boolean isEnabled, int targetCapacity, int stepMin, int stepMax) {
  private static final int PERCENT = 100;
  private static final int STEP_MAX = 10_000;
  private static final String TARGET = "targetCapacity";
  private static final String LEAST = "minimumScalingStepSize";
  private static final String MOST = "maximumScalingStepSize";

  public static final ManagedScaling OFF = new ManagedScaling(false, PERCENT, 1, STEP_MAX);

  /** Reads an {@code autoScalingGroupProvider}. Release 0.9.0 has stored it without a check. */
  static ManagedScaling in(Kept group) {
    JsonNode fields = group.json().path("managedScaling");
    return new ManagedScaling(
        fields.path("status").asString("").equals("ENABLED"),
        Math.clamp(fields.path(TARGET).asInt(PERCENT), 1, PERCENT),
        Math.clamp(fields.path(LEAST).asInt(1), 1, STEP_MAX),
        Math.clamp(fields.path(MOST).asInt(STEP_MAX), 1, STEP_MAX));
  }

  /** Throws {@link EcsException} if an {@code autoScalingGroupProvider} has invalid values. */
  public static void check(Kept group) {
    JsonNode fields = group.json().path("managedScaling");
    if (fields.hasNonNull("status")
        && !fields.path("status").asString("").matches("ENABLED|DISABLED")) {
      throw EcsException.invalid(
          "The status of managedScaling is ENABLED or DISABLED, not %s.", fields.path("status"));
    }
    check(fields, TARGET, PERCENT);
    check(fields, LEAST, STEP_MAX);
    check(fields, MOST, STEP_MAX);
    ManagedScaling given = in(group);
    if (given.stepMin > given.stepMax) {
      throw EcsException.invalid(
          "%s is %d, which exceeds the %s of %d.", LEAST, given.stepMin, MOST, given.stepMax);
    }
  }

  private static void check(JsonNode fields, String name, int most) {
    JsonNode value = fields.path(name);
    if (fields.hasNonNull(name)
        && !(value.isInt() && value.asInt() >= 1 && value.asInt() <= most)) {
      throw EcsException.invalid("%s is 1 to %d, not %s.", name, most, value);
    }
  }

  /** Returns how many machines there should be if this many have work. */
  public int machinesFor(int busy) {
    return Math.ceilDiv(busy * PERCENT, targetCapacity);
  }
}
