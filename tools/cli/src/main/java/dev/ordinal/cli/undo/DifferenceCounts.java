package dev.ordinal.cli.undo;

/** Counts differences by their kind. */
public final class DifferenceCounts {
  private long added;
  private long changed;
  private long deleted;

  public void count(KeyDifference difference) {
    if (difference.before() == null) {
      added++;
    } else if (difference.after() == null) {
      deleted++;
    } else {
      changed++;
    }
  }

  public long added() {
    return added;
  }

  public long changed() {
    return changed;
  }

  public long deleted() {
    return deleted;
  }

  @Override
  public String toString() {
    return "%,d added, %,d changed, %,d deleted".formatted(added, changed, deleted);
  }
}
