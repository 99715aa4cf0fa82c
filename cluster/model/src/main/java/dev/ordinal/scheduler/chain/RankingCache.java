package dev.ordinal.scheduler.chain;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Keeps rankings from one plan to the next, so that a plan ranks only the instances that have
 * changed. It may drop any entry. A ranking affects the cost of a plan, never its result.
 */
@Internal
public interface RankingCache {
  /** Keeps nothing. */
  RankingCache NONE =
      new RankingCache() {
        @Override
        public @Nullable Ranking get(Ranking.Criteria criteria) {
          return null;
        }

        @Override
        public void put(Ranking.Criteria criteria, Ranking ranking) {}
      };

  /** A ranking that was put with equal criteria; null if there is none. */
  @Nullable Ranking get(Ranking.Criteria criteria);

  void put(Ranking.Criteria criteria, Ranking ranking);

  /** Lends a packer to one caller; null if this cache keeps none. */
  default @Nullable Packer borrowPacker() {
    return null;
  }

  /** Ends the loan. */
  default void returnPacker(Packer packer) {}
}
