package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.plan.Candidate;
import dev.ordinal.batch.plan.ClusterView;
import dev.ordinal.engine.planning.EmptyCluster;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.engine.quota.QuotaCheck;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.RecentFailures;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.catalog.TaskEnds;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.Backfill;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.usage.DecayedUsage;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Planner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Answers the queue's planner from a catalog. */
final class CatalogClusterView implements ClusterView {
  private final Catalog seen;
  private final String cluster;
  private final EmptyCluster empty;
  private final Moment now;
  private final PastUsage usage;
  private final Queue queue;
  private final PreemptionOptions.Scope scope;
  private final Reservations reservations;
  private final Backfill backfill;
  private final Set<String> holders = new TreeSet<>();

  CatalogClusterView(
      Catalog seen, String cluster, EmptyCluster empty, PastUsage usage, Moment now) {
    this.usage = usage;
    this.seen = seen;
    this.cluster = cluster;
    this.empty = empty;
    this.now = now;
    this.queue = seen.on(Queue.SHELF, cluster).orElse(Queue.USUAL);
    PreemptionOptions.Scope common = Preemption.scope(seen, cluster);
    this.scope =
        common == PreemptionOptions.Scope.NONE && queue.preemption()
            ? PreemptionOptions.Scope.OWN_SCHEDULER
            : common;
    this.reservations = ReservationRows.in(seen, cluster);
    this.backfill = TaskEnds.backfill(seen, cluster, reservations);
    reservations.owners(Job.GROUP).forEach(owner -> Job.nameIn(owner).ifPresent(holders::add));
  }

  Queue queue() {
    return queue;
  }

  @Override
  public Moment now() {
    return now;
  }

  @Override
  public Backfill backfill() {
    return backfill;
  }

  @Override
  public boolean isGuaranteed(Candidate job, Resources planned) {
    String share = job.entitlement().share();
    return scope == PreemptionOptions.Scope.ALL
        && Sharing.policy(seen, cluster)
            .quota(share)
            .covers(
                Sharing.usage(seen, cluster, share).plus(planned),
                Resources.of(job.need()).times(job.together()));
  }

  PreemptionOptions.Scope scope() {
    return scope;
  }

  /** Returns whether the job has waited for the patience of the queue. */
  boolean isOld(Candidate job) {
    return Duration.ofMillis(now.millis() - job.job().submittedAt().millis()).toSeconds()
        >= queue.patienceSeconds();
  }

  @Override
  public Fleet instances() {
    return seen.fleet(cluster);
  }

  @Override
  public Resources all() {
    return empty.capacity();
  }

  @Override
  public DecayedUsage pastUsage() {
    return usage.of(seen, cluster, queue.halfLifeDays(), now);
  }

  @Override
  public Set<String> holders() {
    return holders;
  }

  @Override
  public List<String> readyFor(Candidate job) {
    String owner = job.job().group();
    List<String> ready = new ArrayList<>();
    for (Instance instance : ReservationRows.instancesFor(seen, cluster, owner)) {
      int slots =
          ReservationRows.usable(seen, cluster, owner, instance.id()).stream()
              .mapToInt(each -> each.slotsOn(instance.id()).size())
              .sum();
      Stream.iterate(
              instance,
              left -> Planner.obstacle(left, job.need(), job.rules()) == null,
              left -> left.with(job.need(), owner))
          .limit(slots)
          .forEach(_ -> ready.add(instance.id()));
    }
    return ready;
  }

  @Override
  public int reservedAgainst(Candidate job) {
    return reservations.instancesOfOthers(job.job().group());
  }

  @Override
  public boolean preempts() {
    return scope != PreemptionOptions.Scope.NONE;
  }

  @Override
  public boolean neverFits(Candidate job) {
    return empty.whyNot(job.need(), job.shape().rules(), job.together()).isPresent();
  }

  @Override
  public Optional<WaitReason> refusal(Candidate job, Resources planned) {
    boolean mayBorrow =
        !backfill.isEmpty() && Sharing.policy(seen, cluster).counts(job.entitlement().share());
    Reservations respected =
        mayBorrow ? backfill.against(job.endMillis(now), job.job().group()) : reservations;
    return new QuotaCheck(seen, cluster, respected)
        .refusal(
            job.entitlement(),
            job.job().group(),
            Resources.of(job.need()).times(job.together()),
            planned);
  }

  @Override
  public Map<String, Integer> failures(String definition) {
    return RecentFailures.in(seen, cluster).count(definition, now);
  }
}
