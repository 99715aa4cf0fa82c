package dev.ordinal.client.internal.admin;

import dev.ordinal.client.admin.MemberChange;
import dev.ordinal.client.admin.MemberList;
import dev.ordinal.client.admin.MemberVerdict;
import dev.ordinal.proto.admin.v1.Add;
import dev.ordinal.proto.admin.v1.ChangeMembersReply;
import dev.ordinal.proto.admin.v1.ChangeMembersRequest;
import dev.ordinal.proto.admin.v1.Demote;
import dev.ordinal.proto.admin.v1.Guest;
import dev.ordinal.proto.admin.v1.ListMembersReply;
import dev.ordinal.proto.admin.v1.Member;
import dev.ordinal.proto.admin.v1.Progress;
import dev.ordinal.proto.admin.v1.Promote;
import dev.ordinal.proto.admin.v1.Remove;
import dev.ordinal.proto.admin.v1.Replace;
import dev.ordinal.proto.admin.v1.Role;
import dev.ordinal.proto.admin.v1.SetPriority;
import java.util.List;
import java.util.Optional;

/** Converts membership requests and replies to and from protobuf. */
final class MemberCodec {
  private MemberCodec() {}

  static ChangeMembersRequest request(MemberChange change, boolean dryRun) {
    ChangeMembersRequest.Builder request = ChangeMembersRequest.newBuilder().setDryRun(dryRun);
    switch (change) {
      case MemberChange.Add(int node, String name) -> {
        Add.Builder wire = request.getAddBuilder().setNode(node);
        Optional.ofNullable(name).ifPresent(wire::setCertificateName);
      }
      case MemberChange.Promote(int node) -> request.setPromote(Promote.newBuilder().setNode(node));
      case MemberChange.Demote(int node) -> request.setDemote(Demote.newBuilder().setNode(node));
      case MemberChange.Replace(int node, int with, String name) -> {
        Replace.Builder wire = request.getReplaceBuilder().setNode(node).setWith(with);
        Optional.ofNullable(name).ifPresent(wire::setCertificateName);
      }
      case MemberChange.Remove(int node) -> request.setRemove(Remove.newBuilder().setNode(node));
      case MemberChange.SetPriority(int node, int priority) ->
          request.setSetPriority(SetPriority.newBuilder().setNode(node).setPriority(priority));
    }
    return request.build();
  }

  static MemberVerdict verdict(ChangeMembersReply reply) {
    return new MemberVerdict(
        reply.getUnchanged(),
        reply.getWhy(),
        reply.getConfiguration(),
        reply.getVotersList(),
        reply.getLearnersList(),
        reply.getFirstLeader(),
        reply.getDeciding(),
        reply.getNotReadyList());
  }

  /** The members' client addresses; an empty string where one is unknown. */
  static List<String> addresses(ListMembersReply reply) {
    return reply.getMembersList().stream().map(Member::getAddress).toList();
  }

  static MemberList list(ListMembersReply reply) {
    return new MemberList(
        reply.getCluster(),
        reply.getConfiguration(),
        reply.getLeader().getNode(),
        reply.getLeads(),
        reply.getDecidedSlot(),
        reply.getMembersList().stream().map(MemberCodec::member).toList(),
        reply.getGuestsList().stream().map(MemberCodec::guest).toList());
  }

  private static MemberList.Member member(Member member) {
    return new MemberList.Member(
        member.getNode(),
        role(member.getRole()),
        member.getPriority(),
        member.getIncarnation(),
        member.getAddress(),
        member.getPeerAddress(),
        member.hasProgress() ? progress(member.getProgress()) : null);
  }

  private static MemberList.Guest guest(Guest guest) {
    return new MemberList.Guest(
        guest.getNode(),
        guest.getIncarnation(),
        guest.getAddress(),
        guest.getPeerAddress(),
        guest.hasProgress() ? progress(guest.getProgress()) : null,
        guest.getCertificateName(),
        guest.getAwaitsAdmission());
  }

  private static MemberList.Role role(Role role) {
    return switch (role) {
      case VOTER -> MemberList.Role.VOTER;
      case LEARNER -> MemberList.Role.LEARNER;
      case ROLE_UNSPECIFIED, UNRECOGNIZED -> MemberList.Role.UNRECOGNIZED;
    };
  }

  private static MemberList.Progress progress(Progress progress) {
    return new MemberList.Progress(
        progress.getMatchedSlot(),
        progress.getAppliedSlot(),
        progress.getSilentMillis(),
        progress.getReady());
  }
}
