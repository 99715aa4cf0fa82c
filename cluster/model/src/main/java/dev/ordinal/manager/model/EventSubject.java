package dev.ordinal.manager.model;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.ordinal.common.Internal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What an event of a service reports. Programs read this, and people read the message.
 *
 * @param reason tells problems of one action apart, such as {@code RESOURCE:MEMORY}
 * @param instance the ID of the instance that the event is about
 */
@Internal
public record EventSubject(
    @JsonFormat(with = JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL) ServiceAction action,
    @Nullable String reason,
    @Nullable String instance) {
  /** An action of a later release is read as null. */
  public EventSubject {
    action = Objects.requireNonNullElse(action, ServiceAction.OTHER);
  }

  public static EventSubject of(ServiceAction action) {
    return new EventSubject(action, null, null);
  }

  /** Ignores the instance, as the closest match changes while others fill up. */
  public boolean isSameProblem(EventSubject other) {
    return action == other.action && Objects.equals(reason, other.reason);
  }
}
