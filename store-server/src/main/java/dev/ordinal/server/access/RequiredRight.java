package dev.ordinal.server.access;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;

/** A right that a request needs on all of {@code range}. */
public record RequiredRight(Right right, KeyRange range) {
  /** The right for calls that concern the whole store. */
  public static final RequiredRight ADMINISTRATOR =
      new RequiredRight(Right.ADMIN, KeyRange.EVERYTHING);

  public static RequiredRight of(Right right, Key key) {
    return new RequiredRight(right, KeyRange.of(key));
  }

  /** In the words of a refusal: {@code write a}. */
  @Override
  public String toString() {
    Key end = range.end();
    if (range.equals(KeyRange.of(range.start()))) {
      return "%s %s".formatted(right.verb(), range.start());
    }
    if (range.equals(KeyRange.EVERYTHING)) {
      return right.verb() + " all keys";
    }
    return end == null
        ? "%s the keys from %s on".formatted(right.verb(), range.start())
        : "%s the keys from %s until %s".formatted(right.verb(), range.start(), end);
  }
}
