package dev.ordinal.scheduler.chain;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Says where the tasks of one job or wish run in relation to each other.
 *
 * @param distinctInstance whether an instance runs at most one of them
 * @param sameAttribute all their instances have this attribute, with one value; null: none
 */
public record Topology(boolean distinctInstance, @Nullable String sameAttribute) {
  /** The tasks may run anywhere. */
  public static final Topology ANY = new Topology(false, null);

  public Topology withDistinctInstance() {
    return new Topology(true, sameAttribute);
  }

  public Topology withSameAttribute(String name) {
    return new Topology(distinctInstance, Objects.requireNonNull(name, "name"));
  }
}
