package dev.ordinal.engine.queue;

import com.google.common.base.Suppliers;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.queue.plan.ClusterView;
import dev.ordinal.engine.queue.plan.PublishedHeads;
import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.engine.quota.QuotaCheck;
import dev.ordinal.engine.quota.ShareTotals;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Answers the queues from one catalog. It reads each part when that is first needed. For one
 * thread.
 */
public final class CatalogView implements ClusterView {
  private static final long CURRENT_MILLIS = 500;

  private final Catalog seen;
  private final String cluster;
  private final Moment now;
  private final Supplier<EmptyCluster> empty;
  private final Supplier<QueueSettings> settings;
  private final Supplier<Backfill> backfill;
  private final Supplier<DecayedUsage> pastUsage;
  private final Supplier<ShareTotals> presentUsage;
  private final Supplier<List<Instance>> vacated;
  private final Supplier<PublishedHeads> heads;
  private final Supplier<Boolean> preempts;

  private CatalogView(
      Catalog seen, String cluster, Moment now, QueueMemory memory, Supplier<EmptyCluster> empty) {
    this.seen = seen;
    this.cluster = cluster;
    this.now = now;
    this.empty = Suppliers.memoize(empty::get);
    this.settings = Suppliers.memoize(() -> QueueSettings.of(seen, cluster));
    this.backfill =
        Suppliers.memoize(
            () -> TaskEnds.backfill(seen, cluster, ReservationRows.in(seen, cluster)));
    this.pastUsage =
        Suppliers.memoize(
            () -> memory.usage().of(seen, cluster, settings.get().halfLifeDays(), now));
    this.presentUsage = Suppliers.memoize(() -> ShareTotals.of(seen, cluster, 0));
    this.vacated = Suppliers.memoize(() -> Preemption.vacated(seen, cluster, now));
    this.heads = Suppliers.memoize(() -> new CatalogHeads(seen, cluster, memory, now));
    this.preempts = Suppliers.memoize(() -> Sharing.policy(seen, cluster).preemption());
  }

  /** Returns the view of a scheduler. */
  public static CatalogView of(Catalog seen, String cluster, Moment now) {
    return of(seen, cluster, now, () -> new EmptyCluster(seen, cluster));
  }

  static CatalogView of(Catalog seen, String cluster, Moment now, Supplier<EmptyCluster> empty) {
    return new CatalogView(seen, cluster, now, QueueMemory.of(seen, cluster), empty);
  }

  /** Returns a view that leaves no trace in the schedulers of this program. */
  static CatalogView detached(Catalog seen, String cluster, Moment now) {
    return new CatalogView(
        seen, cluster, now, new QueueMemory(), () -> new EmptyCluster(seen, cluster));
  }

  /** Returns whether a view of this catalog at this time would be much the same. */
  boolean isCurrent(Catalog present, Moment time) {
    return present.order() == seen.order()
        && Math.abs(time.millis() - now.millis()) < CURRENT_MILLIS;
  }

  @Override
  public Moment now() {
    return now;
  }

  @Override
  public Fleet instances() {
    return seen.fleet(cluster);
  }

  @Override
  public Optional<Instance> unreserved(String instance) {
    return ReservationRows.unreserved(seen, cluster, instance);
  }

  @Override
  public Backfill backfill() {
    return backfill.get();
  }

  @Override
  public List<String> readyFor(WaitingWork work) {
    Shape shape = work.shape();
    List<String> ready = new ArrayList<>();
    for (Instance instance : ReservationRows.instancesFor(seen, cluster, work.owner())) {
      int slots =
          ReservationRows.usable(seen, cluster, work.owner(), instance.id()).stream()
              .mapToInt(each -> each.slotsOn(instance.id()).size())
              .sum();
      Stream.iterate(instance, shape::fits, left -> left.with(shape.need(), shape.rules().group()))
          .limit(slots)
          .forEach(_ -> ready.add(instance.id()));
    }
    return ready;
  }

  @Override
  public double load(String share, Resources planned) {
    Resources used =
        presentUsage.get().byShare().getOrDefault(share, ShareTotals.Total.NONE).used();
    return pastUsage.get().with(share, used.plus(planned)).partOf(empty.get().capacity())
        / settings.get().weight(share);
  }

  @Override
  public Optional<WaitReason> refusal(WaitingWork work, Resources planned) {
    boolean mayBorrow = !backfill().isEmpty() && Sharing.policy(seen, cluster).counts(work.share());
    Reservations respected =
        mayBorrow ? backfill().against(work.shape().endMillis(now), work.owner()) : reservations();
    return new QuotaCheck(seen, cluster, respected)
        .refusal(work.entitlement(), work.owner(), work.shape().amount(), planned);
  }

  @Override
  public boolean isGuaranteed(Shape shape, Resources planned) {
    return preempts()
        && Sharing.policy(seen, cluster)
            .quota(shape.share())
            .covers(Sharing.usage(seen, cluster, shape.share()).plus(planned), shape.amount());
  }

  @Override
  public boolean preempts() {
    return preempts.get();
  }

  @Override
  public boolean isOverdue(WaitingWork work) {
    Duration waited = Duration.ofMillis(now.millis() - work.arrival().since().millis());
    return waited.toSeconds() >= settings.get().patienceSeconds();
  }

  @Override
  public Optional<WaitReason> neverFits(Shape shape) {
    return empty.get().whyNot(shape.need(), shape.rules(), shape.together());
  }

  @Override
  public List<Instance> emptied() {
    return empty.get().instances();
  }

  @Override
  public List<Instance> vacated() {
    return vacated.get();
  }

  @Override
  public Map<String, Integer> failures(String definition) {
    return RecentFailures.in(seen, cluster).count(definition, now);
  }

  @Override
  public PublishedHeads heads() {
    return heads.get();
  }
}
