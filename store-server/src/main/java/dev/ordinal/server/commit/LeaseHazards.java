package dev.ordinal.server.commit;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.state.LeaseHeader;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.server.replica.ProposalCallback;
import dev.ordinal.server.replica.ReplyBatch;
import dev.ordinal.server.replica.StoreReplica;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The decided and unapplied commands that can end or change a lease: ticks, revocations and grants.
 * Nothing else can, so they tell the outcome of a decided renewal before it is applied.
 * Thread-safe.
 */
final class LeaseHazards {
  private final StoreReplica replica;
  private final Set<Watched> unapplied = ConcurrentHashMap.newKeySet();

  LeaseHazards(StoreReplica replica) {
    this.replica = replica;
  }

  /**
   * Follows {@code command} until its proposal ends, if it is a hazard. Returns the new callback.
   */
  ProposalCallback watch(Command command, ProposalCallback caller) {
    return switch (command) {
      case Command.Judged judged -> watch(judged.command(), caller);
      case Command.Tick _, Command.RevokeLease _, Command.GrantLease _ ->
          new Watched(command, caller);
      default -> caller;
    };
  }

  /**
   * What is certain for the renewals that were decided before this call; null if the commands of
   * another leader precede them.
   */
  @Nullable Forecast forecast() {
    if (replica.hasForeignSlotsToApply()) {
      return null;
    }
    Forecast forecast = new Forecast();
    for (Watched each : unapplied) {
      switch (each.command) {
        case Command.Tick tick -> forecast.ticks.add(tick);
        case Command.RevokeLease(long lease) -> forecast.revoked.add(lease);
        case Command.GrantLease grant -> forecast.granted.add(grant.lease());
        default -> throw new IllegalStateException("not a hazard: " + each.command);
      }
    }
    return forecast;
  }

  /** The hazards are read before the state, so one that is applied meanwhile counts twice. */
  final class Forecast {
    private final Set<Long> granted = new HashSet<>();
    private final Set<Long> revoked = new HashSet<>();
    private final List<Command.Tick> ticks = new ArrayList<>();

    /**
     * The outcome that {@code renewal} will have; null if it is uncertain. It may read the disk.
     *
     * <p>A revocation can still be refused, which is rare. Its lease counts as ended nevertheless:
     * that is safe for its holder, whose other leases must not wait for a long revocation.
     */
    @Nullable Outcome outcomeOf(Command.KeepAlive renewal) {
      List<Long> ended = new ArrayList<>();
      for (long id : renewal.leases()) {
        LeaseHeader lease = revoked.contains(id) ? null : replica.journal().leaseHeader(id);
        // The store's own leases have negative IDs, and any transaction can end them.
        if (id < 0 || granted.contains(id) || (lease != null && mayExpire(lease))) {
          return null;
        }
        if (lease == null) {
          ended.add(id);
        }
      }
      return renewal.sessions().isEmpty() ? new Outcome.KeptAlive(ended, List.of()) : null;
    }

    /** The first tick after a renewal only sets the lease's deadline. */
    private boolean mayExpire(LeaseHeader lease) {
      boolean isRenewed = lease.deadlineMillis() == 0;
      long clock = replica.journal().head().clock().millis();
      long tickMillis = ticks.stream().mapToLong(Command.Tick::elapsedMillis).sum();
      return ticks.size() > (isRenewed ? 1 : 0) && lease.remainingMillis(clock) <= tickMillis;
    }
  }

  private final class Watched implements ProposalCallback {
    private final Command command;
    private final ProposalCallback caller;

    Watched(Command command, ProposalCallback caller) {
      this.command = command;
      this.caller = caller;
    }

    @Override
    public void onDecided() {
      unapplied.add(this);
      caller.onDecided();
    }

    @Override
    public ReplyBatch onApplied(List<Outcome> outcomes) {
      unapplied.remove(this);
      return caller.onApplied(outcomes);
    }

    @Override
    public void onConsensusFailure(RequestAnswer verdict) {
      caller.onConsensusFailure(verdict);
    }
  }
}
