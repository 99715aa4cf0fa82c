package dev.ordinal.console.view;

import com.google.common.primitives.Ints;
import java.util.List;

/**
 * The cells of a map, as columns of equal length.
 *
 * @param percents how full each one is, as {@link #percent} rounds it
 * @param marks a letter for each, which chooses its colours in {@code map.js}
 */
public record Cells(List<String> ids, List<Integer> percents, String marks) {
  /** Rounded, but 0 only if nothing is used, and 100 only if all is. */
  public static int percent(double used, double total) {
    long rounded = total == 0 ? 0 : Math.round(100 * used / total);
    return used == 0 || used >= total ? Ints.saturatedCast(rounded) : Math.clamp(rounded, 1, 99);
  }
}
