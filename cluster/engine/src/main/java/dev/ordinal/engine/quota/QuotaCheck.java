package dev.ordinal.engine.quota;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.share.Quota;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Predicts whether a pause or a ceiling refuses tasks, however much capacity is free. */
public record QuotaCheck(Catalog seen, String cluster, Reservations reservations) {
  /**
   * Returns why the tasks must wait. Reservations that come before them count towards the ceiling.
   *
   * @param owner whose reservations they may use
   * @param planned the launches of their share that the catalog lacks
   */
  public Optional<WaitReason> refusal(
      Entitlement who, @Nullable String owner, Resources wanted, Resources planned) {
    Resources ahead =
        reservations.all().isEmpty() || !Sharing.policy(seen, cluster).counts(who.share())
            ? planned
            : planned.plus(reservations.promisedBefore(who, owner));
    return refusalByUsage(
        seen,
        cluster,
        who,
        Resources.from(kind -> wanted.get(kind) == 0 ? 0 : wanted.get(kind) + ahead.get(kind)));
  }

  /**
   * Returns the pause or the ceiling for which the store would refuse the tasks. Reservations do
   * not count.
   *
   * @param seen as for {@link Sharing#usage}
   * @param wanted what they need together, plus the share's launches that {@code seen} lacks
   */
  public static Optional<WaitReason> refusalByUsage(
      Catalog seen, String cluster, Entitlement who, Resources wanted) {
    SharingPolicy policy = Sharing.policy(seen, cluster);
    if (policy.isPaused(who.scheduler())) {
      return Optional.of(new WaitReason.Paused(who.scheduler()));
    } else if (!policy.counts(who.share())) {
      return Optional.empty();
    }
    Quota quota = policy.quota(who.share());
    return quota
        .exceededBy(Sharing.usage(seen, cluster, who.share()), wanted)
        .map(kind -> new WaitReason.AtCeiling(who.share(), kind, quota.ceiling().get(kind)));
  }
}
