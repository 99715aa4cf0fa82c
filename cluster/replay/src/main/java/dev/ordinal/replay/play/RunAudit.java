package dev.ordinal.replay.play;

import dev.ordinal.client.JournalRecord;
import dev.ordinal.manager.audit.ClusterAudit;
import dev.ordinal.manager.audit.Promises;
import dev.ordinal.manager.audit.RuleViolation;
import dev.ordinal.replay.measure.Attempt;
import dev.ordinal.replay.measure.RunHistory;
import dev.ordinal.replay.measure.TaskHistory;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Checks the transactions and attempts of a run. No policy should be able to break its rules. */
final class RunAudit {
  private final ClusterAudit audit = new ClusterAudit(Promises.NONE);
  private final long seed;
  private long transactions;
  private @Nullable RuleViolation first;

  /** The cluster must have no instances and quotas yet. */
  RunAudit(SimulatedCluster cluster) {
    this.seed = cluster.seed();
    cluster.onCommit(this::check);
  }

  private void check(JournalRecord record) {
    transactions++;
    if (first == null) {
      first = audit.after(record).stream().findFirst().orElse(null);
    }
  }

  /** Says what was checked, or throws {@link IllegalStateException} for a broken rule. */
  String verdict(RunHistory run) {
    if (first != null) {
      throw broken(run, first.toString());
    }
    for (TaskHistory each : run.tasks()) {
      List<Attempt> attempts = each.attempts();
      if (!attempts.reversed().stream().skip(1).allMatch(Attempt::preempted)) {
        throw broken(run, each.task().name() + " ran twice");
      } else if (attempts.stream()
          .anyMatch(one -> one.instances().size() != each.task().terms().count())) {
        throw broken(run, "only a part of " + each.task().name() + " started");
      }
    }
    return String.format(
        Locale.ROOT,
        "Audit of %s: %,d transactions kept the rules of capacity, GPUs, ports, reservations and"
            + " ceilings. No task ran twice, and each gang started whole.",
        run.name(),
        transactions);
  }

  private IllegalStateException broken(RunHistory run, String what) {
    return new IllegalStateException(
        "the audit of %s failed with --seed %d: %s. This is a bug in Ordinal; please report it"
            .formatted(run.name(), seed, what));
  }
}
