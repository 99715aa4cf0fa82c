package dev.ordinal.server.leader;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.server.membership.MemberPlanner;
import dev.ordinal.server.replica.StoreReplica;
import dev.ordinal.server.status.MemberReport;
import dev.ordinal.server.status.ReplicaFacts;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands over the leadership of a replica that is about to stop, so that no election is needed. */
public record Abdication(StoreReplica replica, ReplicaFacts facts) {
  private static final Logger LOG = LoggerFactory.getLogger(Abdication.class);

  /** Consensus gives up a transfer after an election timeout, but that may be configured long. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(3);

  /** Waits for the outcome. Does nothing unless this replica leads and another voter is ready. */
  public void run() {
    ReplicaView view = replica.consensus();
    if (view.role() != ReplicaView.Role.LEADER) {
      return;
    }
    OptionalInt successor = new MemberPlanner(new MemberReport(facts).of(view)).successor();
    if (successor.isEmpty()) {
      return;
    }
    CompletableFuture<@Nullable RequestAnswer> verdict = new CompletableFuture<>();
    replica.transfer(successor.getAsInt(), verdict::complete);
    if (verdict.completeOnTimeout(null, WAIT_MAX.toSeconds(), TimeUnit.SECONDS).join()
        instanceof RequestAnswer.Transferred(int leader)) {
      LOG.info("node {} has taken over the leadership", leader);
    } else {
      LOG.warn(
          "node {} has not taken over the leadership; the others will hold an election",
          successor.getAsInt());
    }
  }
}
