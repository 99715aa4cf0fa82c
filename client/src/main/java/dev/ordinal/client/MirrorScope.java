package dev.ordinal.client;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The keys that a mirror holds: those under its prefixes, but not under the excluded one. */
final class MirrorScope {
  private static final Logger LOG = LoggerFactory.getLogger(MirrorScope.class);

  private final List<Key> prefixes;
  private final @Nullable Key excluded;
  private final AtomicBoolean warned = new AtomicBoolean();

  /** The keys at which {@link #contains} may change its answer. */
  private final NavigableSet<Key> boundaries = new TreeSet<>();

  /**
   * @param prefixes may overlap; an empty list selects all keys
   */
  MirrorScope(List<Key> prefixes, @Nullable Key excluded) {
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

  boolean excludes(Key key) {
    return excluded != null && key.startsWith(excluded);
  }

  boolean contains(Key key) {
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
  List<KeyRange> split(KeyRange range) {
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

  void warnIfOutside(Key key) {
    if (!contains(key)) {
      warnOnce(key);
    }
  }

  /** A range that is partly inside is no mistake: programs scan all keys to list a mirror. */
  void warnIfOutside(KeyRange range) {
    if (!contains(range.start()) && split(range).size() == 1) {
      warnOnce(range);
    }
  }

  private void warnOnce(Object read) {
    if (!warned.getAndSet(true)) {
      LOG.atWarn()
          .addKeyValue("read", read)
          .addKeyValue("prefixes", excluded == null ? prefixes : prefixes + " without " + excluded)
          .setCause(new IllegalArgumentException("the read is here"))
          .log(
              "a read outside a mirror finds nothing, whatever the store has; add the prefix to"
                  + " the mirror, or read in transact(mirror, body)");
    }
  }
}
