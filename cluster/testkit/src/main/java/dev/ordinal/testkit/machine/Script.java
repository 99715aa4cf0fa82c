package dev.ordinal.testkit.machine;

import java.time.Duration;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * What the containers of a task do.
 *
 * @param startTime how long their images are pulled
 * @param stopTime how long they take to end after a signal
 * @param stopCode with which they exit after a signal
 * @param healthyTime how long their health checks pass; empty: for ever
 * @param load what their task uses; empty: it is not measured
 */
public record Script(
    Fate fate,
    Duration startTime,
    Duration stopTime,
    int stopCode,
    Optional<Duration> healthyTime,
    Optional<Load> load) {
  /** The present CPU units and MiB. */
  public record Load(IntSupplier cpu, IntSupplier memory) {}

  /** What becomes of a container that nobody stops. */
  public sealed interface Fate {}

  public record Endless() implements Fate {}

  public record Exits(Duration after, int code) implements Fate {}

  public record FailsToStart(String reason) implements Fate {}

  public Script with(Fate other) {
    return new Script(other, startTime, stopTime, stopCode, healthyTime, load);
  }
}
