package dev.ordinal.placer.fit;

import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The machines that a search may choose.
 *
 * @param preferred for each task, those to try first
 * @param index the view of the index that has the others; null: there are no others
 */
public record Where(IntFunction<List<Machine>> preferred, @Nullable View index) {
  static Where in(View index) {
    return new Where(_ -> List.of(), index);
  }
}
