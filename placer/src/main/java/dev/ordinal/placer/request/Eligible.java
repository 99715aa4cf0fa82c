package dev.ordinal.placer.request;

import dev.ordinal.journal.transaction.Key;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The machines on which a task may run. It is a key of maps, so it computes its hash once. */
public final class Eligible {
  public static final Eligible ALL = new Eligible(Selector.ANY, null, 0, 0);

  private final Selector selector;
  private final @Nullable Set<Key> keys;
  private final int keysHash;
  private final long keysBytes;
  private final int hash;

  private Eligible(Selector selector, @Nullable Set<Key> keys, int keysHash, long keysBytes) {
    this.selector = selector;
    this.keys = keys;
    this.keysHash = keysHash;
    this.keysBytes = keysBytes;
    this.hash = 31 * selector.hashCode() + keysHash;
  }

  /** Only the machines with these keys. */
  public static Eligible of(List<Key> keys) {
    Set<Key> all = Collections.unmodifiableSet(new LinkedHashSet<>(keys));
    long bytes = all.stream().mapToLong(key -> 96 + key.length()).sum();
    return new Eligible(Selector.ANY, all, all.hashCode(), bytes);
  }

  /** The same keys with another selector. */
  public Eligible matching(Selector other) {
    return other.equals(selector) ? this : new Eligible(other, keys, keysHash, keysBytes);
  }

  public Selector selector() {
    return selector;
  }

  public @Nullable Set<Key> keys() {
    return keys;
  }

  public boolean admits(Template.Subject machine) {
    return (keys == null || keys.contains(machine.key())) && selector.matches(machine.labels());
  }

  /** The estimated heap size. */
  public long bytes() {
    long terms = selector.terms().stream().mapToLong(term -> 96 + 64L * term.values().size()).sum();
    return terms + keysBytes;
  }

  @Override
  public boolean equals(Object other) {
    return other == this
        || (other instanceof Eligible that
            && hash == that.hash
            && selector.equals(that.selector)
            && Objects.equals(keys, that.keys));
  }

  @Override
  public int hashCode() {
    return hash;
  }

  /** Empty, or words that follow "machine". */
  @Override
  public String toString() {
    String listed =
        keys == null
            ? ""
            : keys.size() == 1
                ? " named " + keys.iterator().next()
                : " of the %d allowed".formatted(keys.size());
    return listed + (selector.terms().isEmpty() ? "" : " with " + selector);
  }
}
