package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.Locale;

/** The formats of events. */
@Internal
public enum EventFormat {
  /** Amazon CloudWatch Events, with the order ID as an additional field. */
  CLOUDWATCH,
  /** CloudEvents 1.0. */
  CLOUDEVENTS;

  /**
   * Returns the format with this name.
   *
   * @throws EcsException if there is none
   */
  public static EventFormat named(String name) {
    for (EventFormat format : values()) {
      if (format.toString().equals(name)) {
        return format;
      }
    }
    throw EcsException.invalid("format is cloudwatch or cloudevents, not '%s'.", name);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
