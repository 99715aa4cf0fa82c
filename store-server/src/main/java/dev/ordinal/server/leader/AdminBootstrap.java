package dev.ordinal.server.leader;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.server.access.Right;
import dev.ordinal.server.access.Rule;
import dev.ordinal.server.auth.AuditLog;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.commit.CommitPipeline;
import dev.ordinal.server.data.AdminNomination;
import dev.ordinal.server.replica.StoreReplica;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the identity that a file in the data directory names an administrator, once this replica
 * leads.
 */
public final class AdminBootstrap {
  private static final Logger LOG = LoggerFactory.getLogger(AdminBootstrap.class);
  private static final String ROLE = "administrators";

  private final Authorizer access;
  private final StoreReplica replica;
  private final CommitPipeline commits;
  private final Path dir;
  private volatile @Nullable AdminNomination done;

  public AdminBootstrap(Authorizer access, StoreReplica replica, CommitPipeline commits, Path dir) {
    this.access = access;
    this.replica = replica;
    this.commits = commits;
    this.dir = dir;
    poll(); // before any client is let in
  }

  /** Reads the disk, so it may block. For one thread. */
  public void poll() {
    try {
      AdminNomination wanted = AdminNomination.in(dir);
      // If the store has commits, other replicas are open: closing this one protects nothing.
      access.expectRules(wanted != null && wanted.first() && replica.progress().order() == 0);
      if (wanted == null) {
        return;
      }
      if (wanted.equals(done) || (wanted.first() && access.hasRules())) {
        done = null;
        AdminNomination.removeFrom(dir);
      } else if (replica.consensus().role() == ReplicaView.Role.LEADER) {
        propose(wanted);
      }
    } catch (UncheckedIOException e) {
      LOG.atWarn().setCause(e).log("cannot read the file that names the administrator");
    }
  }

  private void propose(AdminNomination wanted) {
    List<Rule> rules = new ArrayList<>();
    rules.add(new Rule.Grant(ROLE, Right.ADMIN, Key.EMPTY));
    rules.add(new Rule.Member(ROLE, wanted.identity()));
    if (wanted.first()) {
      rules.add(new Rule.Enforced());
    }
    Transaction appoint =
        Transaction.blind(
            rules.stream()
                .<Operation>map(rule -> new Operation.Put(rule.key(), Value.of(""), true))
                .toList());
    Command command = new Command.Submit(appoint, Command.Submit.BY_THE_STORE);
    // After a failure, the next poll proposes it again.
    commits.submitInternal(command, _ -> appointed(wanted), _ -> {});
  }

  private void appointed(AdminNomination nomination) {
    done = nomination;
    AuditLog.appointed(nomination.identity());
  }
}
