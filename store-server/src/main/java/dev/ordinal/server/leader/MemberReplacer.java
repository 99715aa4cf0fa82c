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
 * Automatically replaces a member that lost its disk. When a node with the same ID and a new disk
 * has caught up, the leader proposes it in place of the old one. No operator has to approve,
 * because no other node can use that ID while the old disk is connected. With access control on,
 * only a node with the member's certificate name can catch up.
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
  public void poll() {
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

  /** A refused change is proposed again at the next poll. */
  private void replaced(int node, RequestAnswer verdict) {
    if (verdict instanceof RequestAnswer.Reconfigured) {
      LOG.info("node {} rejoined with a new disk, which replaces its old one", node);
      if (peers.policy().enforced()) {
        AuditLog.replacedDisk(node, peers.memberName(node));
      }
    }
  }
}
