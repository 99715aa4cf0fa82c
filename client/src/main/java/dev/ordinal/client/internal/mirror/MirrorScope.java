package dev.ordinal.client.internal.mirror;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The keys that a mirror holds: those under its prefixes, but not under the excluded one. */
public final class MirrorScope {
  private final List<Key> prefixes;
  private final @Nullable Key excluded;

  /** The keys at which {@link #contains} may change its answer. */
  private final NavigableSet<Key> boundaries = new TreeSet<>();

  /**
   * @param prefixes may overlap; an empty list selects all keys
   */
  public MirrorScope(List<Key> prefixes, @Nullable Key excluded) {
    this.prefixes = List.copyOf(prefixes);
    this.excluded = excluded;
    this.prefixes.forEach(this::addBoundaries);
    if (excluded != null) {
      addBoundaries(excluded);
    }
  }

  private void addBoundaries(Key prefix) {
    boundaries.add(prefix);
    Key end = KeyRange.prefix(prefix).end();
    if (end != null) {
      boundaries.add(end);
    }
  }

  List<Key> prefixes() {
    return prefixes;
  }

  @Nullable Key excluded() {
    return excluded;
  }

  private boolean excludes(Key key) {
    return excluded != null && key.startsWith(excluded);
  }

  public boolean contains(Key key) {
    if (excludes(key)) {
      return false;
    }
    for (Key prefix : prefixes) {
      if (key.startsWith(prefix)) {
        return true;
      }
    }
    return prefixes.isEmpty();
  }

  /** Splits a range into ascending parts that are, in turns, wholly inside and wholly outside. */
  public List<KeyRange> split(KeyRange range) {
    List<KeyRange> parts = new ArrayList<>();
    Key start = range.start();
    for (Key boundary : boundaries.tailSet(start, false)) {
      if (range.contains(boundary) && contains(boundary) != contains(start)) {
        parts.add(KeyRange.between(start, boundary));
        start = boundary;
      }
    }
    parts.add(new KeyRange(start, range.end()));
    return parts;
  }

  void requireInside(Key key) {
    if (!contains(key)) {
      throw outside(key);
    }
  }

  /** A range may pass over the excluded keys, because its reader has asked to leave them out. */
  void requireInside(KeyRange range) {
    List<KeyRange> parts = split(range);
    for (KeyRange part : parts) {
      if (!contains(part.start()) && (parts.size() == 1 || !isExcluded(part))) {
        throw outside(range);
      }
    }
  }

  private boolean isExcluded(KeyRange part) {
    Key end = part.end();
    Key excludedEnd = excluded == null ? null : KeyRange.prefix(excluded).end();
    return excludes(part.start())
        && (excludedEnd == null || (end != null && end.compareTo(excludedEnd) <= 0));
  }

  private IllegalArgumentException outside(Object read) {
    return new IllegalArgumentException(
        ("the mirror of %s%s lacks %s; read within its prefixes, add a prefix, or read in"
                + " transact(mirror, body)")
            .formatted(prefixes, excluded == null ? "" : " without " + excluded, read));
  }
}
