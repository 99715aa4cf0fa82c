package dev.ordinal.server.rpc.admin;

import dev.ordinal.common.Printable;
import dev.ordinal.proto.admin.v1.Add;
import dev.ordinal.proto.admin.v1.ChangeMembersRequest;
import dev.ordinal.proto.admin.v1.Replace;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.membership.Claim;
import dev.ordinal.server.membership.MembershipView;
import dev.ordinal.server.peer.Guest;
import dev.ordinal.server.peer.PeerNetwork;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The node that a change of members brings in.
 *
 * @param node 0 if there is none
 * @param name the certificate name that it must have; null accepts any
 */
record JoiningNode(int node, @Nullable String name) {
  static JoiningNode of(ChangeMembersRequest request) {
    if (request.hasAdd()) {
      Add add = request.getAdd();
      return new JoiningNode(
          add.getNode(), add.hasCertificateName() ? add.getCertificateName() : null);
    }
    Replace replace = request.getReplace();
    return new JoiningNode(
        replace.getWith(), replace.hasCertificateName() ? replace.getCertificateName() : null);
  }

  /**
   * The node to admit; null if none waits, or the holder of the number is connected. Throws if the
   * choice is ambiguous, or the change would bring in a node with another name.
   */
  @Nullable Guest applicant(PeerNetwork peers, MembershipView members) {
    boolean isTaken = members.guests().containsKey(node) || peers.memberNames().containsKey(node);
    List<Guest> matching =
        peers.applicants().stream()
            .filter(each -> !isTaken && each.node() == node)
            .filter(each -> name == null || name.equals(each.name()))
            .toList();
    if (matching.size() > 1) {
      throw Errors.of(
          ErrorReason.SEVERAL_APPLICANTS,
          "%d nodes wait under the number %d: 'member list' shows them; %s"
              .formatted(
                  matching.size(),
                  node,
                  name == null
                      ? "choose one by its certificate name with --name"
                      : "they have the same name, so stop all but one"));
    }
    if (matching.isEmpty()) {
      requireName(holderName(peers, members));
      return null;
    }
    return matching.getFirst();
  }

  /** The name of the guest or member that has the number already; null if there is none. */
  private @Nullable String holderName(PeerNetwork peers, MembershipView members) {
    MembershipView.Waiting connected = members.guests().get(node);
    if (connected != null) {
      return peers.guests().stream()
          .filter(each -> each.node() == node && each.incarnation().equals(connected.incarnation()))
          .map(Guest::name)
          .findFirst()
          .orElse(null);
    }
    Claim admitted = peers.policy().roster().guests().get(node);
    if (admitted != null) {
      return admitted.name();
    }
    return members.now().member(node) == null ? null : peers.memberName(node);
  }

  private void requireName(@Nullable String holder) {
    if (name == null || name.equals(holder)) {
      return;
    }
    String wanted = Printable.of(name);
    throw Errors.of(
        ErrorReason.OTHER_NAME,
        holder == null
            ? "no node with the certificate name '%s' waits under the number %d: see 'member list'"
                .formatted(wanted, node)
            : "node %d has the certificate name '%s', not '%s': see 'member list'"
                .formatted(node, Printable.of(holder), wanted));
  }
}
