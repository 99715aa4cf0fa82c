package dev.ordinal.manager.catalog;

import dev.ordinal.client.Group;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.common.Internal;
import java.util.stream.Stream;

/**
 * A state that may be outdated, and what a launch has read of it. The store refuses the launch if
 * any of that has changed, so the caller need not ask for the current state first.
 */
@Internal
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

  /** Reads the same rows in {@code later}, and returns whether they are unchanged. */
  public boolean holdIn(Catalog later) {
    Group read = group();
    ReadView before = seen.view();
    ReadView now = later.view();
    for (Group.ReadKey each : read.readKeys()) {
      if (!now.get(each.key()).equals(before.get(each.key()))) {
        return false;
      }
    }
    for (Group.ReadRange each : read.readRanges()) {
      Stream<Row> rows = now.scan(each.range());
      if (later.order() != order() && !rows.toList().equals(before.scan(each.range()).toList())) {
        return false;
      }
    }
    return true;
  }

  public Group group() {
    return reads.group();
  }
}
