package dev.ordinal.server.rpc.admin;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.proto.admin.v1.ChangeMembersReply;
import dev.ordinal.proto.admin.v1.ChangeMembersRequest;
import dev.ordinal.proto.admin.v1.ListMembersReply;
import dev.ordinal.proto.admin.v1.TransferLeadershipReply;
import dev.ordinal.proto.admin.v1.TransferLeadershipRequest;
import dev.ordinal.server.auth.AuditLog;
import dev.ordinal.server.commit.CommitPipeline;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.LeaderHints;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.leader.NodeAdmission;
import dev.ordinal.server.membership.Claim;
import dev.ordinal.server.membership.MemberPlan;
import dev.ordinal.server.membership.MemberPlanner;
import dev.ordinal.server.membership.MembershipView;
import dev.ordinal.server.membership.Roster;
import dev.ordinal.server.peer.Guest;
import dev.ordinal.server.peer.PeerNetwork;
import dev.ordinal.server.replica.StoreReplica;
import dev.ordinal.server.rpc.call.RpcCall;
import dev.ordinal.server.status.MemberReport;
import dev.ordinal.server.status.ReplicaFacts;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The service {@code ordinal.admin.v1.Admin}: membership changes and leadership transfer. */
public final class AdminService {
  private final StoreReplica replica;
  private final CommitPipeline commits;
  private final MemberReport topology;
  private final PeerNetwork peers;
  private final LeaderHints leaders;

  public AdminService(
      StoreReplica replica, CommitPipeline commits, ReplicaFacts facts, LeaderHints leaders) {
    this.replica = replica;
    this.commits = commits;
    this.topology = new MemberReport(facts);
    this.peers = facts.peers();
    this.leaders = leaders;
  }

  public ListMembersReply members() {
    ReplicaView view = replica.consensus();
    return topology.list(view, leaders.hint(view.leader()));
  }

  public void changeMembers(ChangeMembersRequest request, RpcCall<ChangeMembersReply> call) {
    MembershipView members = topology.of(leading());
    Roster roster = peers.policy().roster();
    Guest applicant = JoiningNode.of(request).applicant(peers, members);
    Claim leaving = roster.guests().get(leaver(request));
    boolean isMember = leaving != null && members.now().names(leaving.node(), leaving.disk());
    if (isMember && !request.getDryRun()) {
      // It was added a moment ago. Its admission as a guest must not outlast its membership.
      Roster settled = roster.following(members.now(), Map.of(), Set.of());
      record(settled, members, call, () -> changeMembers(request, call));
    } else if (applicant != null) {
      admit(applicant, members, request, call);
    } else if (leaving != null && !isMember && request.hasRemove()) {
      dismiss(leaving, members, request, call);
    } else {
      execute(members, request, call);
    }
  }

  /** The node that {@code request} removes; 0 if there is none. */
  private static int leaver(ChangeMembersRequest request) {
    int replaced = request.getReplace().getNode();
    return replaced == request.getReplace().getWith() ? request.getRemove().getNode() : replaced;
  }

  /** Admits {@code applicant} if nothing else prevents the change, and then makes the change. */
  private void admit(
      Guest applicant,
      MembershipView without,
      ChangeMembersRequest request,
      RpcCall<ChangeMembersReply> call) {
    MembershipView members = without.with(applicant.claim(), applicant.address().toString());
    MemberPlan plan = plan(new MemberPlanner(members), request);
    boolean isPossible = plan instanceof MemberPlan.Next || waitsForNode(plan);
    if (request.getDryRun() || !isPossible) {
      execute(members, request, call);
      return;
    }
    Roster next = peers.policy().roster().admitting(applicant.claim());
    if (next.guests().size() > Roster.GUESTS_MAX) {
      throw Errors.of(
          ErrorReason.TOO_MANY_GUESTS,
          "%d guests are admitted already: 'member remove NODE' withdraws an admission"
              .formatted(Roster.GUESTS_MAX));
    }
    AuditLog.askedToAdmit(call.caller(), applicant.claim());
    record(next, members, call, () -> execute(members, request, call));
  }

  private void dismiss(
      Claim guest,
      MembershipView members,
      ChangeMembersRequest request,
      RpcCall<ChangeMembersReply> call) {
    if (request.getDryRun()) {
      answerDismissal(guest, members, request, call);
      return;
    }
    record(
        peers.policy().roster().dismissing(guest.node()),
        members,
        call,
        () -> {
          AuditLog.dismissedNode(call.caller(), guest);
          answerDismissal(guest, members, request, call);
        });
  }

  private void answerDismissal(
      Claim guest,
      MembershipView members,
      ChangeMembersRequest request,
      RpcCall<ChangeMembersReply> call) {
    if (members.now().member(guest.node()) == null) {
      call.answer(described(members.now(), members).build());
    } else {
      execute(members, request, call);
    }
  }

  /** Commits the roster {@code next}, and then runs {@code then}. */
  private void record(
      Roster next, MembershipView members, RpcCall<ChangeMembersReply> call, Runnable then) {
    Roster now = peers.policy().roster();
    if (next.equals(now)) {
      then.run();
      return;
    }
    NodeAdmission.propose(
        commits,
        now,
        next,
        outcome ->
            call.run(() -> {
              var _ = call.expect(Outcome.Committed.class, outcome);
              then.run();
            }),
        verdict -> call.run(() -> requireDone(verdict, members, members.now())));
  }

  private static boolean waitsForNode(MemberPlan plan) {
    return plan instanceof MemberPlan.Refused(MemberPlan.Reason reason, String _)
        && (reason == MemberPlan.Reason.NODE_NOT_READY
            || reason == MemberPlan.Reason.NODE_NOT_CONNECTED);
  }

  private void execute(
      MembershipView members, ChangeMembersRequest request, RpcCall<ChangeMembersReply> call) {
    MemberPlan plan = plan(new MemberPlanner(members), request);
    int newcomer = JoiningNode.of(request).node();
    if (waitsForNode(plan) && peers.policy().roster().guests().containsKey(newcomer)) {
      throw Errors.of(
          ErrorReason.NODE_CATCHING_UP,
          "node %d is admitted, and has not caught up; ask again when 'member list' shows it ready"
              .formatted(newcomer));
    }
    switch (plan) {
      case MemberPlan.AlreadySo(String why) ->
          call.answer(described(members.now(), members).setUnchanged(true).setWhy(why).build());
      case MemberPlan.Refused refused -> throw error(refused);
      case MemberPlan.Next(Configuration next) ->
          replica.reconfigure(
              next,
              request.getDryRun(),
              call.answering(verdict -> {
                requireDone(verdict, members, next);
                return described(next, members).build();
              }));
    }
  }

  private static RequestFailure error(MemberPlan.Refused refused) {
    ErrorReason reason =
        switch (refused.reason()) {
          case LEADER_IS_NEW -> ErrorReason.LEADER_IS_NEW;
          case NODE_NOT_CONNECTED -> ErrorReason.NODE_NOT_CONNECTED;
          case NOT_A_MEMBER -> ErrorReason.NOT_A_MEMBER;
          case WRONG_ROLE -> ErrorReason.WRONG_ROLE;
          case OTHER_DISK -> ErrorReason.OTHER_DISK;
          case NODE_NOT_READY -> ErrorReason.NODE_NOT_READY;
          case LAST_VOTER -> ErrorReason.LAST_VOTER;
          case TOO_MANY_MEMBERS -> ErrorReason.TOO_MANY_MEMBERS;
        };
    return Errors.of(reason, refused.message());
  }

  private static ChangeMembersReply.Builder described(
      Configuration configuration, MembershipView members) {
    ChangeMembersReply.Builder reply =
        ChangeMembersReply.newBuilder()
            .setConfiguration(configuration.number())
            .setFirstLeader(configuration.firstLeader())
            .setDeciding(configuration.quorums().deciding());
    for (Configuration.Member member : configuration.members()) {
      switch (member.role()) {
        case VOTER -> {
          reply.addVoters(member.node());
          if (!members.isReady(member)) {
            reply.addNotReady(member.node());
          }
        }
        case LEARNER -> reply.addLearners(member.node());
      }
    }
    return reply;
  }

  public void transferLeadership(
      TransferLeadershipRequest request, RpcCall<TransferLeadershipReply> call) {
    MembershipView members = topology.of(leading());
    MemberPlan.Refused refused = new MemberPlanner(members).refusalToLead(request.getNode());
    if (refused != null) {
      throw error(refused);
    }
    replica.transfer(
        request.getNode(),
        call.answering(verdict -> {
          requireDone(verdict, members, members.now());
          int leader = ((RequestAnswer.Transferred) verdict).leader();
          return TransferLeadershipReply.newBuilder().setLeader(leader).build();
        }));
  }

  /** Throws the error for {@code verdict}, unless that is a success. */
  private void requireDone(RequestAnswer verdict, MembershipView members, Configuration next) {
    switch (verdict) {
      case RequestAnswer.Reconfigured _,
          RequestAnswer.Permitted _,
          RequestAnswer.Transferred _ -> {}
      case RequestAnswer.NotReady(List<Integer> lacking) when members.isEarly(next, lacking) ->
          throw Errors.of(
              ErrorReason.LEADER_IS_NEW,
              "nodes %s have not reported their progress to the leader, node %d; try again"
                  .formatted(lacking, members.leader()));
      case RequestAnswer.NotReady(List<Integer> lacking) ->
          throw Errors.of(
              ErrorReason.NO_QUORUM_LEFT,
              "of the voters %s that would be left, %s are silent or behind; %d are needed, node"
                      .formatted(next.voters(), lacking, next.quorums().deciding())
                  + " %d among them: bring them back, or wait until 'member list' shows them ready"
                      .formatted(next.firstLeader()));
      case RequestAnswer.OutOfTurn _, RequestAnswer.ChangeInProgress _ ->
          throw Errors.of(
              ErrorReason.CHANGE_IN_PROGRESS,
              "configuration %d, or its leader, is being changed already; ask again"
                  .formatted(members.now().number()));
      case RequestAnswer.NotTransferred(int target) ->
          throw Errors.of(
              ErrorReason.NOT_TRANSFERRED,
              ("node %d did not take over in time; node %d is still the leader: see whether"
                          + " 'member list' shows")
                      .formatted(target, members.leader())
                  + " it ready");
      case RequestAnswer.Undetermined() ->
          throw Errors.of(
              ErrorReason.CHANGE_UNDETERMINED,
              "leadership was lost while the change was in flight: it may or may not take"
                  + " effect; try again, a repeated change is harmless");
      case RequestAnswer.NotLeader _,
          RequestAnswer.Overloaded _,
          RequestAnswer.TooLarge _,
          RequestAnswer.OnReads _ ->
          throw Errors.of(verdict, Origin.NONE, leaders);
    }
  }

  private ReplicaView leading() {
    ReplicaView view = replica.consensus();
    if (view.role() != ReplicaView.Role.LEADER) {
      throw Errors.notLeader(leaders.hint(view.leader()));
    }
    return view;
  }

  private static MemberPlan plan(MemberPlanner planner, ChangeMembersRequest request) {
    return switch (request.getChangeCase()) {
      case ADD -> planner.add(request.getAdd().getNode());
      case PROMOTE -> planner.promote(request.getPromote().getNode());
      case DEMOTE -> planner.demote(request.getDemote().getNode());
      case REPLACE ->
          planner.replace(request.getReplace().getNode(), request.getReplace().getWith());
      case REMOVE -> planner.remove(request.getRemove().getNode());
      case SET_PRIORITY ->
          planner.prioritize(
              request.getSetPriority().getNode(), request.getSetPriority().getPriority());
      case CHANGE_NOT_SET -> throw Errors.malformed("the request names no change");
    };
  }
}
