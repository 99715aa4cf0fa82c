package dev.ordinal.consensus.quorum;

import java.util.Arrays;
import java.util.Set;

/**
 * Quorums by size. Invariant: {@code electing + deciding > members}, so the two kinds intersect.
 *
 * @param members how many vote
 * @param electing how many promises end phase 1
 * @param deciding how many acceptances decide
 */
public record CountingQuorums(int members, int electing, int deciding) implements QuorumSystem {
  public CountingQuorums {
    if (electing < 1 || electing > members || deciding < 1 || deciding > members) {
      throw new IllegalArgumentException(
          "a quorum of %d members has 1 to %d of them, not %d and %d"
              .formatted(members, members, electing, deciding));
    }
    if (electing + deciding <= members) {
      throw new IllegalArgumentException(
          "%d electing and %d deciding of %d members need not intersect: their sum must be above %d"
              .formatted(electing, deciding, members, members));
    }
  }

  /** More than half of {@code members}, for both purposes. */
  public static CountingQuorums majorities(int members) {
    return new CountingQuorums(members, members / 2 + 1, members / 2 + 1);
  }

  /**
   * The highest value that a deciding quorum has reached.
   *
   * @param values one for each member; they are sorted in place
   */
  public long reachedByDeciding(long... values) {
    if (values.length != members) {
      throw new IllegalArgumentException(
          "%d values for %d members".formatted(values.length, members));
    }
    Arrays.sort(values);
    return values[members - deciding];
  }

  @Override
  public boolean elects(Set<Integer> members) {
    return members.size() >= electing;
  }

  @Override
  public boolean decides(Set<Integer> members) {
    return members.size() >= deciding;
  }
}
