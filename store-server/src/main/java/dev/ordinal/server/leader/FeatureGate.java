package dev.ordinal.server.leader;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.server.commit.CommitPipeline;
import dev.ordinal.server.replica.StoreReplica;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the replicated {@link FeatureLevel} while this replica leads, to the highest level that
 * all members and guests support. Safe for use by several threads; never blocks.
 */
public final class FeatureGate {
  private static final Logger LOG = LoggerFactory.getLogger(FeatureGate.class);

  private final StoreReplica replica;
  private final CommitPipeline commits;
  private final Function<FeatureLevel, List<Integer>> nodesBelow;
  private final Supplier<FeatureLevel> required;
  private final AtomicBoolean underWay = new AtomicBoolean();

  /** The level that was last logged. Used by the thread that calls {@link #poll}. */
  private FeatureLevel announced;

  /**
   * @param nodesBelow the nodes that are not known to support a level
   * @param required the level without which this replica refuses a peer
   */
  public FeatureGate(
      StoreReplica replica,
      CommitPipeline commits,
      Function<FeatureLevel, List<Integer>> nodesBelow,
      Supplier<FeatureLevel> required) {
    this.replica = replica;
    this.commits = commits;
    this.nodesBelow = nodesBelow;
    this.required = required;
    this.announced = level();
  }

  private FeatureLevel level() {
    return replica.journal().head().settings().level();
  }

  /** Whether this replica has applied the command that raises the store to {@code wanted}. */
  public boolean isInForce(FeatureLevel wanted) {
    return level().isAtLeast(wanted);
  }

  /**
   * The nodes that keep the store below {@code wanted}: they run an older version, or have not
   * connected yet. If there are none, the caller may propose a command that needs the level. The
   * leader then proposes the level first, unless it is in force.
   */
  public List<Integer> nodesLacking(FeatureLevel wanted) {
    List<Integer> lacking = lacking(wanted);
    if (lacking.isEmpty() && !isInForce(wanted) && leads()) {
      raiseTo(wanted, () -> {});
    }
    return lacking;
  }

  private List<Integer> lacking(FeatureLevel wanted) {
    return required.get().isAtLeast(wanted) ? List.of() : nodesBelow.apply(wanted);
  }

  private boolean leads() {
    return replica.consensus().role() == ReplicaView.Role.LEADER;
  }

  /** Proposes the highest level that all nodes support. For one thread. */
  public void poll() {
    if (level() != announced) {
      announced = level();
      LOG.info("the feature level is now {}: older versions are refused", announced.version());
    }
    for (FeatureLevel next : List.of(FeatureLevel.values()).reversed()) {
      if (!leads() || isInForce(next)) {
        return;
      }
      if (lacking(next).isEmpty() && underWay.compareAndSet(false, true)) {
        raiseTo(next, () -> underWay.set(false));
        return;
      }
    }
  }

  /** After a failure, the leader's next poll proposes it again. */
  private void raiseTo(FeatureLevel next, Runnable answered) {
    Command command = new Command.Configure(new SettingsChange.RaiseLevel(next));
    commits.submitInternal(command, _ -> answered.run(), _ -> answered.run());
  }
}
