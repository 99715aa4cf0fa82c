package dev.ordinal.experiment;

import java.util.List;
import java.util.function.Function;

/**
 * A plot of several lines over one axis.
 *
 * @param x the label of the axis; {@code xs} has the positions of the points, ascending
 */
record Plot(String title, String x, List<Double> xs, List<Line> lines) {
  Plot {
    xs = List.copyOf(xs);
    lines = List.copyOf(lines);
  }

  /**
   * One line.
   *
   * @param values one for each x; the line has a gap where a value is not finite
   * @param expected whether the values are not measured, but from a model, theory or a publication
   */
  record Line(String label, List<Double> values, boolean expected) {
    Line {
      values = List.copyOf(values);
    }

    /** What was measured at each of {@code xs}. */
    static <X> Line measured(Object label, List<X> xs, Function<X, Double> figure) {
      return new Line(label.toString(), xs.stream().map(figure).toList(), false);
    }

    /** What was measured, and what is expected if that is a number. */
    static <X> List<Line> compared(
        Object label, List<X> xs, Function<X, Double> figure, Function<X, Double> expected) {
      Line measured = measured(label, xs, figure);
      Line model = new Line(label.toString(), xs.stream().map(expected).toList(), true);
      return model.values.getFirst().isNaN() ? List.of(measured) : List.of(measured, model);
    }
  }
}
