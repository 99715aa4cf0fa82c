package dev.ordinal.manager.launch;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.preemption.Reservations;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Foresees whether a pause or a ceiling refuses tasks, however much room is free. */
@Internal
public record QuotaCheck(Catalog seen, String cluster, Reservations reservations) {
  /**
   * Why the tasks must wait. They leave room below the ceiling for the reservations before them.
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
    return Sharing.refusal(
        seen,
        cluster,
        who,
        Resources.from(kind -> wanted.get(kind) == 0 ? 0 : wanted.get(kind) + ahead.get(kind)));
  }
}
