package dev.ordinal.experiment;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The mean over several seeds.
 *
 * @param deviation the standard deviation between seeds; 0 if there is only one
 */
record Mean(double value, double deviation) {
  static <T> Mean of(List<T> runs, ToDoubleFunction<T> figure) {
    double mean = runs.stream().mapToDouble(figure).average().orElseThrow();
    double squares =
        runs.stream().mapToDouble(run -> Math.pow(figure.applyAsDouble(run) - mean, 2)).sum();
    return new Mean(mean, runs.size() == 1 ? 0 : Math.sqrt(squares / (runs.size() - 1)));
  }
}
