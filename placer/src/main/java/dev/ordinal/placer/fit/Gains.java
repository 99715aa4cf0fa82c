package dev.ordinal.placer.fit;

import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What has changed for waiting calls since the pools were last settled. */
public final class Gains {
  final List<Key> keys = new ArrayList<>();
  final Set<Machine> machines = new LinkedHashSet<>();
  boolean hasRelease;
  boolean hasNewShape;

  /** The pools and names of which more is free, or which have changed in more than their use. */
  public List<Key> keys() {
    return keys;
  }

  /** The machines that they are, or lie under. */
  public Set<Machine> machines() {
    return machines;
  }

  /** Whether something may be reserved that could not be before. */
  public boolean hasRelease() {
    return hasRelease || hasNewShape;
  }

  /** Whether a pool is new or gone, or has changed in more than its use. */
  public boolean hasNewShape() {
    return hasNewShape;
  }
}
