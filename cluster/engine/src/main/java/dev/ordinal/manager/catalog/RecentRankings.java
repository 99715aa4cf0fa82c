package dev.ordinal.manager.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.scheduler.chain.Packer;
import dev.ordinal.scheduler.chain.Ranking;
import dev.ordinal.scheduler.chain.RankingCache;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The rankings of recent plans in all clusters. A dropped ranking is computed again. */
final class RecentRankings {
  /** The instances of all rankings together. Each takes 100 bytes, or 500 once it is outdated. */
  private static final int INSTANCES_MAX = 200_000;

  /** Accounts for the criteria, which may include long queries. */
  private static final int WEIGHT_MIN = 500;

  /** The clusters whose packers are kept. */
  private static final int POOLS_MAX = 16;

  private static final Duration UNUSED_MAX = Duration.ofMinutes(5);

  private final Cache<Question, Ranking> rankings =
      Caffeine.newBuilder()
          .maximumWeight(INSTANCES_MAX)
          .<Question, Ranking>weigher((_, ranking) -> Math.max(WEIGHT_MIN, ranking.fleetSize()))
          .expireAfterAccess(UNUSED_MAX)
          .executor(Runnable::run)
          .build();

  private final Cache<String, PackerPool> packers =
      Caffeine.newBuilder()
          .maximumSize(POOLS_MAX)
          .expireAfterAccess(UNUSED_MAX)
          .executor(Runnable::run)
          .build();

  private record Question(String cluster, Ranking.Criteria criteria) {}

  RankingCache of(String cluster) {
    return new RankingCache() {
      @Override
      public @Nullable Ranking get(Ranking.Criteria criteria) {
        return rankings.getIfPresent(new Question(cluster, criteria));
      }

      @Override
      public void put(Ranking.Criteria criteria, Ranking ranking) {
        rankings.put(new Question(cluster, criteria), ranking);
      }

      @Override
      public Packer borrowPacker() {
        return packers.get(cluster, _ -> new PackerPool()).borrow();
      }

      @Override
      public void returnPacker(Packer packer) {
        packers.get(cluster, _ -> new PackerPool()).giveBack(packer);
      }
    };
  }
}
