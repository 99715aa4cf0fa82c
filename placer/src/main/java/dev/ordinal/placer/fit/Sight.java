package dev.ordinal.placer.fit;

import dev.ordinal.journal.transaction.Key;
import java.util.function.Predicate;

/**
 * How one call sees the pools and names.
 *
 * @param keeps the candidates that a reservation takes first, usually those that it has
 * @param lifts those whose reservation is no obstacle, because it is its own or yields to it
 * @param isClaimed those that any call has reserved
 */
public record Sight(
    View view, Predicate<Key> keeps, Predicate<Key> lifts, Predicate<Key> isClaimed) {
  /** With every reservation in the way, unless the view itself ignores them. */
  public static Sight of(View view) {
    return new Sight(
        view, _ -> false, view == View.UNRESERVED ? _ -> true : _ -> false, _ -> false);
  }

  /** The same with other candidates first. */
  public Sight keeping(Predicate<Key> first) {
    return new Sight(view, first, lifts, isClaimed);
  }

  boolean isOfPresent() {
    return view == View.FREE || view == View.UNRESERVED;
  }
}
