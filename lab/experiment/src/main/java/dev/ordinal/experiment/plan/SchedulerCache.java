package dev.ordinal.experiment.plan;

import dev.ordinal.scheduler.chain.Packer;
import dev.ordinal.scheduler.chain.Ranking;
import dev.ordinal.scheduler.chain.RankingCache;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What one scheduler keeps from one plan to the next. Not thread-safe. */
public final class SchedulerCache implements RankingCache {
  private final Map<Ranking.Criteria, Ranking> rankings = new HashMap<>();
  private final Packer packer = new Packer();

  /** Creates an empty cache. */
  public SchedulerCache() {}

  @Override
  public @Nullable Ranking get(Ranking.Criteria criteria) {
    return rankings.get(criteria);
  }

  @Override
  public void put(Ranking.Criteria criteria, Ranking ranking) {
    rankings.put(criteria, ranking);
  }

  @Override
  public Packer borrowPacker() {
    return packer;
  }
}
