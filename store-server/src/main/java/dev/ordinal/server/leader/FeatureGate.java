package dev.ordinal.server.leader;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.server.commit.CommitPipeline;
import dev.ordinal.server.commit.Features;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.peer.PeerNetwork;
import dev.ordinal.server.peer.RequiredLevel;
import dev.ordinal.server.replica.ProposalCallback;
import dev.ordinal.server.replica.ReplyBatch;
import dev.ordinal.server.replica.SlotProposal;
import dev.ordinal.server.replica.StoreReplica;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the replicated {@link FeatureLevel} while this replica leads. Below {@link
 * FeatureLevel#OLDEST_SERVED}, every proposal begins with the command that raises it, so no request
 * is judged by older rules. Safe for use by several threads; never blocks.
 */
public final class FeatureGate implements Features {
  private static final Logger LOG = LoggerFactory.getLogger(FeatureGate.class);

  private final StoreReplica replica;
  private final PeerNetwork peers;
  private final RequiredLevel required;
  private final AtomicBoolean underWay = new AtomicBoolean();

  /** The level that was last logged. Used by the thread that calls {@link #poll}. */
  private FeatureLevel announced;

  public FeatureGate(StoreReplica replica, PeerNetwork peers, RequiredLevel required) {
    this.replica = replica;
    this.peers = peers;
    this.required = required;
    this.announced = level();
  }

  private FeatureLevel level() {
    return replica.journal().head().settings().level();
  }

  /** A new store does not wait for absent members: it has nothing that they could go back to. */
  private FeatureLevel target() {
    return isNew() ? peers.lowestLevelMet() : peers.commonLevel();
  }

  /** A leader's state may lag behind its log, but the last entry is its own. */
  private boolean isNew() {
    ReplicaView view = replica.consensus();
    Head head = replica.journal().head();
    return view.role() == ReplicaView.Role.LEADER
        && view.length() - head.slot().slot() <= 1
        && head.order().order() == 0
        && head.settings().level() == FeatureLevel.V0_1;
  }

  @Override
  public ProposalCallback prependTo(SlotProposal proposal, ProposalCallback caller) {
    if (level().isAtLeast(FeatureLevel.OLDEST_SERVED)) {
      return caller;
    }
    FeatureLevel next = target();
    proposal.prepend(raise(next));
    return new AfterRise(required.hold(next), caller);
  }

  @Override
  public RequestFailure refusalOf(String what, FeatureLevel wanted) {
    List<Integer> older = peers.nodesBelow(wanted);
    // The slots that are not applied yet may raise the level.
    boolean isBehind = replica.journal().head().slot().slot() < replica.consensus().decided();
    return older.isEmpty()
            || isBehind
            || target().isAtLeast(wanted)
            || required.get().isAtLeast(wanted)
        ? Errors.levelPending(what, wanted)
        : Errors.olderNodes(what, wanted, older);
  }

  /** Proposes the level that the store can have. After a failure it tries again. For one thread. */
  public void poll(CommitPipeline commits) {
    if (level() != announced) {
      announced = level();
      LOG.info("the feature level is now {}: older versions are refused", announced.version());
      peers.review();
    }
    if (announced == FeatureLevel.NEWEST || replica.consensus().role() != ReplicaView.Role.LEADER) {
      return;
    }
    FeatureLevel next = target();
    if (!announced.isAtLeast(next) && underWay.compareAndSet(false, true)) {
      Runnable release = required.hold(next);
      commits.submitInternal(raise(next), _ -> answered(release), _ -> answered(release));
    }
  }

  private void answered(Runnable release) {
    release.run();
    underWay.set(false);
  }

  private static Command raise(FeatureLevel next) {
    return new Command.Configure(new SettingsChange.RaiseLevel(next));
  }

  /** Hides the outcome of the prepended command from {@code caller}. */
  private record AfterRise(Runnable release, ProposalCallback caller) implements ProposalCallback {
    @Override
    public void onDecided() {
      caller.onDecided();
    }

    @Override
    public ReplyBatch onApplied(List<Outcome> outcomes) {
      release.run();
      return caller.onApplied(outcomes.subList(1, outcomes.size()));
    }

    @Override
    public void onConsensusFailure(RequestAnswer verdict) {
      release.run();
      caller.onConsensusFailure(verdict);
    }
  }
}
