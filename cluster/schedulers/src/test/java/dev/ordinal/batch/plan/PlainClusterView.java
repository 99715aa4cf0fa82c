package dev.ordinal.batch.plan;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.Backfill;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.usage.DecayedUsage;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Fleet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A cluster without quotas.
 *
 * @param ready the reserved slots that each holder can use
 * @param cpuMax of the largest instance
 * @param onSearch runs before each search of all instances
 */
record PlainClusterView(
    Fleet instances, Resources all, Map<String, List<String>> ready, long cpuMax, Runnable onSearch)
    implements ClusterView {
  PlainClusterView(Fleet instances, Resources all, Map<String, List<String>> ready, long cpuMax) {
    this(instances, all, ready, cpuMax, () -> {});
  }

  @Override
  public Moment now() {
    return new Moment(0);
  }

  @Override
  public Backfill backfill() {
    return new Backfill(Reservations.NONE, _ -> Optional.empty());
  }

  @Override
  public boolean isGuaranteed(Candidate job, Resources planned) {
    return false;
  }

  @Override
  public Set<String> holders() {
    return ready.keySet();
  }

  @Override
  public List<String> readyFor(Candidate job) {
    return ready.getOrDefault(job.name(), List.of());
  }

  @Override
  public int reservedAgainst(Candidate job) {
    return 0;
  }

  @Override
  public boolean preempts() {
    return false;
  }

  @Override
  public boolean neverFits(Candidate job) {
    return job.need().cpu() > cpuMax;
  }

  @Override
  public Optional<WaitReason> refusal(Candidate job, Resources planned) {
    return Optional.empty();
  }

  @Override
  public Map<String, Integer> failures(String definition) {
    onSearch.run();
    return Map.of();
  }

  @Override
  public DecayedUsage pastUsage() {
    return DecayedUsage.NONE;
  }
}
