package dev.ordinal.replay.trace;

import com.google.common.primitives.Doubles;
import java.util.List;
import java.util.Optional;

/**
 * A task's tag {@code speed_MODEL} says how fast it runs on that model of GPU. The default is 1.
 */
public final class Speeds {
  public static final String TAG_PREFIX = "speed_";
  public static final String ALLOWED = "a number from 0.001 to 1000";

  private static final double MIN = 0.001;
  private static final double MAX = 1_000;

  private Speeds() {}

  public static Optional<Double> parse(String text) {
    return Optional.ofNullable(Doubles.tryParse(text)).filter(each -> each >= MIN && each <= MAX);
  }

  /** Returns the speed of an attempt on these instances. A gang is as fast as its slowest task. */
  public static double of(Terms terms, List<TraceInstance> instances) {
    return instances.stream().mapToDouble(each -> on(terms, each.gpuModel())).min().orElse(1);
  }

  private static double on(Terms terms, String model) {
    return terms.tags().stream()
        .filter(tag -> tag.key().equals(TAG_PREFIX + model))
        .findFirst()
        .flatMap(tag -> parse(tag.value()))
        .orElse(1.0);
  }
}
