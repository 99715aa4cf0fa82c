package dev.ordinal.server.leader;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.server.auth.AuditLog;
import dev.ordinal.server.membership.MemberPlan;
import dev.ordinal.server.membership.MemberPlanner;
import dev.ordinal.server.membership.MembershipView;
import dev.ordinal.server.peer.PeerNetwork;
import dev.ordinal.server.replica.StoreReplica;
import dev.ordinal.server.status.MemberReport;
import dev.ordinal.server.status.ReplicaFacts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the seat of a member that lost its disk: as soon as another disk waits under its number and
 * has caught up, the leader proposes that it takes the place of the lost one. Nobody has to ask for
 * it, as no other node can wait under that number while the old disk is connected. With rules on,
 * only a node with the member's certificate name catches up.
 */
public final class MemberReplacer {
  private static final Logger LOG = LoggerFactory.getLogger(MemberReplacer.class);

  private final StoreReplica replica;
  private final MemberReport topology;
  private final PeerNetwork peers;

  public MemberReplacer(StoreReplica replica, ReplicaFacts facts) {
    this.replica = replica;
    this.topology = new MemberReport(facts);
    this.peers = facts.peers();
  }

  /** Never blocks. */
  public void look() {
    ReplicaView view = replica.consensus();
    if (view.role() != ReplicaView.Role.LEADER || view.guests().isEmpty()) {
      return;
    }
    MembershipView members = topology.of(view);
    for (int node : members.guests().keySet()) {
      try {
        if (hasReturned(node, members)
            && new MemberPlanner(members).replace(node, node)
                instanceof MemberPlan.Next(Configuration next)) {
          replica.reconfigure(next, false, verdict -> replaced(node, verdict));
          return;
        }
      } catch (IllegalArgumentException e) {
        LOG.warn("node {} cannot be a member with its new disk: {}", node, e.getMessage());
      }
    }
  }

  /** Whether another disk of member {@code node} is ready to take the place of the lost one. */
  private static boolean hasReturned(int node, MembershipView members) {
    MembershipView.Waiting guest = members.guests().get(node);
    return guest != null
        && guest.standing() != null
        && guest.standing().health() == MembershipView.Health.READY
        && members.now().member(node) != null;
  }

  /** What was refused is asked for again at the next look. */
  private void replaced(int node, RequestAnswer verdict) {
    if (verdict instanceof RequestAnswer.Reconfigured) {
      LOG.info("node {} is back with another disk, which counts from now on", node);
      if (peers.policy().enforced()) {
        AuditLog.replacedDisk(node, peers.memberName(node));
      }
    }
  }
}
