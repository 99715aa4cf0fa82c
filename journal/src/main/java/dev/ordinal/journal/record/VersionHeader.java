package dev.ordinal.journal.record;

import org.jspecify.annotations.Nullable;

/**
 * A {@link Version} of an existing key, without its value. Storage finds it without reading the
 * value, so it is much cheaper to get.
 *
 * @param valueBytes the length of the value; 0 for a counter
 * @param counter null if the key holds a value
 */
public record VersionHeader(
    long order, KeyAge age, long lease, int valueBytes, KeyState.@Nullable Counter counter) {
  /** Throws {@link IllegalArgumentException} if {@code version} is a tombstone. */
  public static VersionHeader of(Version version) {
    return switch (version.state()) {
      case KeyState.Stored(var value) ->
          new VersionHeader(version.order(), version.age(), version.lease(), value.length(), null);
      case KeyState.Counter counter ->
          new VersionHeader(version.order(), version.age(), version.lease(), 0, counter);
      case KeyState.Deleted() ->
          throw new IllegalArgumentException(
              "the tombstone of order ID %d has no header".formatted(version.order()));
    };
  }

  /** See {@link Version#knownAge}. */
  public KeyAge knownAge() {
    return age.equals(KeyAge.UNKNOWN) ? new KeyAge(order, 1) : age;
  }
}
