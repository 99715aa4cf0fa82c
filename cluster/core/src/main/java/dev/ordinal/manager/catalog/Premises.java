package dev.ordinal.manager.catalog;

import dev.ordinal.client.Group;

/**
 * A state that may be outdated, and what a launch has read of it. The store refuses the launch if
 * any of that has changed, so the caller need not ask for the current state first.
 */
public final class Premises extends Catalog {
  private final Catalog seen;
  private final GroupView reads;

  public Premises(Catalog seen) {
    this(seen, new GroupView(seen.view()));
  }

  private Premises(Catalog seen, GroupView reads) {
    super(reads, seen.documents());
    this.seen = seen;
    this.reads = reads;
  }

  /** The same state, whose reads are not recorded. */
  public Catalog unrecorded() {
    return seen;
  }

  Group group() {
    return reads.group();
  }
}
