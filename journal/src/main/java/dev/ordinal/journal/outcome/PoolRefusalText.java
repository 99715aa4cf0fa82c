package dev.ordinal.journal.outcome;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.PoolLabels;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Limits;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Words the refusals of pools. No digest has these texts, so they may change. */
final class PoolRefusalText {
  private PoolRefusalText() {}

  static String of(Refusal.OnPool refusal) {
    UnmetDemand unmet = refusal.unmet();
    if (unmet == null) {
      return problem(refusal);
    }
    String alternative = unmet.alternative() == 0 ? "" : " in alternative " + unmet.alternative();
    String demand = "demand " + unmet.demand() + " of " + unmet.row().describe() + alternative;
    String taken = unmet.taken() == 0 ? "" : " after this transaction took " + unmet.taken();
    return demand + " is not met: " + problem(refusal) + taken + candidates(unmet.failed());
  }

  private static String problem(Refusal.OnPool refusal) {
    String key = refusal.key().describe();
    long present = refusal.present();
    String shortfall = Long.toUnsignedString(refusal.shortfall());
    String dimension = refusal.dimension();
    return switch (refusal.problem()) {
      case EXHAUSTED -> exhaustion(refusal, key);
      case CLOSED -> key + " is closed to new allocations";
      case MISSING -> key + " is not a pool";
      case OVERWRITTEN -> key + " is a pool; delete it before you put a value";
      case KEY_EXISTS -> key + " exists; resize it if it is a pool, or delete it first";
      case IN_USE ->
          "%s is still allocated (%s)%s; delete or move those rows too"
              .formatted(key, present, holders(refusal.holders()));
      case BELOW_USE ->
          "%s uses %s of %s; free %s of it first, or set the capacity of that dimension alone"
              .formatted(key, present, dimension, shortfall);
      case LEASE_FULL ->
          "rows that expire together may have %s allocations; use another lease for %s"
              .formatted(present, key);
      case TOO_MANY_CHANGES ->
          "a transaction may change %s bytes of pools and kept values; split it before %s"
              .formatted(present, key);
      case TOO_LARGE ->
          dimension.isEmpty()
              ? ("%s would exceed %s dimensions, %s labels, or %s bytes of key, capacity and"
                      + " labels; split the pool, or remove labels")
                  .formatted(
                      key, Amounts.DIMENSIONS_MAX, PoolLabels.COUNT_MAX, Limits.POOL_BYTES_MAX)
              : "%s would use 2^63 or more of %s; use a larger unit".formatted(key, dimension);
      case ROW_FULL ->
          "%s would have more than %s allocations, with those that it keeps; free some first"
              .formatted(key, present);
      case ENDLESS_RESERVATION ->
          key + " would have a reservation without an end; give it a lease or a time to live";
    };
  }

  private static String exhaustion(Refusal.OnPool refusal, String key) {
    UnmetDemand.Lack lack = refusal.unmet() == null ? null : refusal.unmet().lack();
    String dimension = refusal.dimension();
    if (dimension.isEmpty()) {
      return key + (lack == null ? " is taken" : " has another reservation");
    }
    long free = refusal.present();
    // Without the lack, an overcommitment could be a part of the shortfall.
    String needed = lack == null && free == 0 ? "" : needed(refusal, lack) + " ";
    String needs = "it needs " + needed + dimension + ", but ";
    String shortage = needs + (free == 0 ? "none" : "only " + free) + " is free in " + key;
    if (lack == null) {
      return shortage;
    }
    if (lack.capacity() == 0) {
      return needs + key + " has no capacity in a dimension of that name";
    }
    if (lack.capacity() < lack.needed()) {
      return needs + key + " has a capacity of only " + lack.capacity();
    }
    if (lack.isReserved()) {
      return shortage + ", which has a reservation";
    }
    long excess = refusal.shortfall() - lack.needed();
    return excess > 0 ? needs + key + " is overcommitted by " + excess : shortage;
  }

  private static long needed(Refusal.OnPool refusal, UnmetDemand.@Nullable Lack lack) {
    return lack == null ? refusal.present() + refusal.shortfall() : lack.needed();
  }

  private static String holders(List<Key> rows) {
    StringJoiner text = new StringJoiner(", ", ", for example by ", "").setEmptyValue("");
    rows.forEach(row -> text.add(row.describe()));
    return text.toString();
  }

  private static String candidates(UnmetDemand.Candidates failed) {
    StringJoiner text = new StringJoiner(", ", " (candidates: ", ")");
    int full = failed.exhausted() - failed.tooSmall() - failed.reserved();
    if (full > 0) {
      text.add(full + " exhausted");
    }
    if (failed.reserved() > 0) {
      text.add(failed.reserved() + " reserved");
    }
    if (failed.tooSmall() > 0) {
      text.add(failed.tooSmall() + " too small");
    }
    if (failed.closed() > 0) {
      text.add(failed.closed() + " closed");
    }
    if (failed.missing() > 0) {
      text.add(failed.missing() + " missing");
    }
    return text.toString();
  }
}
