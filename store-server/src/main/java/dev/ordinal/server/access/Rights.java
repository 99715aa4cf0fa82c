package dev.ordinal.server.access;

import dev.ordinal.common.GrantPrefix;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The rights of one identity, merged over all its roles. */
public final class Rights {

  /** The ranges of each right: ascending and disjoint. */
  private final Map<Right, List<KeyRange>> ranges = new EnumMap<>(Right.class);

  /** The grants with the caller's name, which give nothing until {@link #of} fills it in. */
  private final List<Unfilled> unfilled = new ArrayList<>();

  private record Unfilled(Right right, GrantPrefix prefix) {}

  Rights(Collection<Rule.Grant> grants) {
    for (Rule.Grant grant : grants) {
      GrantPrefix prefix = grant.pattern();
      if (prefix.hasIdentity()) {
        unfilled.add(new Unfilled(grant.right(), prefix));
      } else {
        add(grant.right(), covered(prefix, IdentityRights.EVERYBODY));
      }
    }
    ranges.replaceAll((_, all) -> joined(all));
  }

  private Rights(Rights common, String identity) {
    common.ranges.forEach((right, all) -> ranges.put(right, new ArrayList<>(all)));
    common.unfilled.forEach(grant -> add(grant.right(), covered(grant.prefix(), identity)));
    ranges.replaceAll((_, all) -> joined(all));
  }

  /** These rights for a caller with this name. */
  Rights of(String identity) {
    return unfilled.isEmpty() ? this : new Rights(this, identity);
  }

  /** The keys that {@code prefix} stands for if {@code identity} calls. */
  static List<KeyRange> covered(GrantPrefix prefix, String identity) {
    List<KeyRange> covered = new ArrayList<>(2);
    prefix.keyFor(identity).ifPresent(key -> covered.add(KeyRange.of(Key.wrap(key))));
    prefix.prefixFor(identity).ifPresent(key -> covered.add(KeyRange.under(Key.wrap(key))));
    return covered;
  }

  private void add(Right granted, List<KeyRange> keys) {
    for (Right right : Right.values()) {
      if (granted.includes(right)) {
        ranges.computeIfAbsent(right, _ -> new ArrayList<>()).addAll(keys);
      }
    }
  }

  /** Merges adjacent ranges: the rights on a/ and a0 allow one read from a/ to a1. */
  private static List<KeyRange> joined(List<KeyRange> all) {
    all.sort(Comparator.comparing(KeyRange::start));
    List<KeyRange> joined = new ArrayList<>();
    for (KeyRange next : all) {
      KeyRange last = joined.isEmpty() ? null : joined.getLast();
      if (last == null || (last.end() != null && last.end().compareTo(next.start()) < 0)) {
        joined.add(next);
      } else if (last.end() != null
          && (next.end() == null || next.end().compareTo(last.end()) > 0)) {
        joined.set(joined.size() - 1, new KeyRange(last.start(), next.end()));
      }
    }
    return joined;
  }

  public boolean isEmpty() {
    return ranges.values().stream().allMatch(List::isEmpty);
  }

  public boolean allow(RequiredRight need) {
    return cover(need) || Campaigns.onElection(need).filter(this::cover).isPresent();
  }

  boolean cover(RequiredRight need) {
    KeyRange wanted = need.range();
    for (KeyRange range : ranges.getOrDefault(need.right(), List.of())) {
      if (range.contains(wanted.start())) {
        return range.end() == null
            || (wanted.end() != null && wanted.end().compareTo(range.end()) <= 0);
      }
    }
    return false;
  }

  /** The ranges on which no grant gives {@code right}, ascending. */
  public List<KeyRange> gaps(Right right) {
    List<KeyRange> gaps = new ArrayList<>();
    Key from = Key.EMPTY;
    for (KeyRange range : ranges.getOrDefault(right, List.of())) {
      gaps.add(new KeyRange(from, range.start()));
      from = range.end();
      if (from == null) {
        return gaps;
      }
    }
    gaps.add(new KeyRange(from, null));
    return gaps;
  }

  /** Whether a part of what {@code need} asks for is allowed. */
  public boolean reach(RequiredRight need) {
    return ranges.getOrDefault(need.right(), List.of()).stream()
        .anyMatch(range -> range.overlaps(need.range()));
  }

  /** The first of {@code needs} that is not covered; null: all are. */
  public @Nullable RequiredRight lacking(Collection<RequiredRight> needs) {
    for (RequiredRight need : needs) {
      if (!allow(need)) {
        return need;
      }
    }
    return null;
  }
}
