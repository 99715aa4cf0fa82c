package dev.ordinal.client.internal.admin;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.MemberChange;
import dev.ordinal.client.admin.MemberList;
import dev.ordinal.client.admin.MemberVerdict;
import dev.ordinal.client.admin.Membership;
import dev.ordinal.client.internal.call.Address;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.call.RpcStatus;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.proto.admin.v1.AdminGrpc;
import dev.ordinal.proto.admin.v1.ChangeMembersReply;
import dev.ordinal.proto.admin.v1.ListMembersReply;
import dev.ordinal.proto.admin.v1.ListMembersRequest;
import dev.ordinal.proto.admin.v1.TransferLeadershipRequest;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Implements {@link Membership} by calls to the current leader. */
final class StoreMembership implements Membership {
  private final Calls calls;
  private final ClientLoop loop;
  private final Replicas replicas;

  StoreMembership(Calls calls, ClientLoop loop, Replicas replicas) {
    this.calls = calls;
    this.loop = loop;
    this.replicas = replicas;
  }

  @Override
  public MemberList list() {
    long deadlineNanos = loop.nanoTime() + calls.timeout().toNanos();
    ListMembersReply any = ask();
    if (any.getLeads()) {
      return MemberCodec.list(any);
    }
    // A replica that is cut off knows no leader, although the others may have one.
    String leader = RpcStatus.address(any.getLeader());
    List<String> candidates =
        leader != null
            ? List.of(leader)
            : MemberCodec.addresses(any).stream().filter(Address::isOne).toList();
    for (int i = 0; i < candidates.size(); i++) {
      long shareNanos = (deadlineNanos - loop.nanoTime()) / (candidates.size() - i);
      ListMembersReply other = askAt(candidates.get(i), shareNanos);
      if (other != null && (leader != null || other.getLeads())) {
        return MemberCodec.list(other);
      }
    }
    return MemberCodec.list(any);
  }

  /** Null if that replica does not answer in time. */
  private @Nullable ListMembersReply askAt(String address, long timeoutNanos) {
    try {
      return calls.askAt(
          address,
          AdminGrpc.getListMembersMethod(),
          ListMembersRequest.getDefaultInstance(),
          Duration.ofNanos(Math.max(1, timeoutNanos)));
    } catch (OrdinalException gone) {
      return null;
    }
  }

  private ListMembersReply ask() {
    ListMembersReply reply =
        calls.ask(
            AdminGrpc.getListMembersMethod(),
            ListMembersRequest.getDefaultInstance(),
            Calls.Route.LEADER);
    loop.run(() -> replicas.learn(MemberCodec.addresses(reply)));
    return reply;
  }

  @Override
  public MemberVerdict change(MemberChange change) {
    return ask(change, false);
  }

  @Override
  public MemberVerdict tryOut(MemberChange change) {
    return ask(change, true);
  }

  private MemberVerdict ask(MemberChange change, boolean dryRun) {
    ChangeMembersReply reply =
        calls.ask(
            AdminGrpc.getChangeMembersMethod(),
            MemberCodec.request(change, dryRun),
            Calls.Route.LEADER);
    return MemberCodec.verdict(reply);
  }

  @Override
  public void transferLeadership(int node) {
    var _ =
        calls.ask(
            AdminGrpc.getTransferLeadershipMethod(),
            TransferLeadershipRequest.newBuilder().setNode(node).build(),
            Calls.Route.LEADER);
  }
}
