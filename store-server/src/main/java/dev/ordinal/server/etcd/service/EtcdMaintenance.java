package dev.ordinal.server.etcd.service;

import com.google.rpc.Code;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.proto.etcd.AlarmRequest;
import dev.ordinal.proto.etcd.AlarmResponse;
import dev.ordinal.proto.etcd.AlarmType;
import dev.ordinal.proto.etcd.AuthGrpc;
import dev.ordinal.proto.etcd.AuthStatusResponse;
import dev.ordinal.proto.etcd.ClusterGrpc;
import dev.ordinal.proto.etcd.DefragmentResponse;
import dev.ordinal.proto.etcd.HashKVRequest;
import dev.ordinal.proto.etcd.HashKVResponse;
import dev.ordinal.proto.etcd.HashResponse;
import dev.ordinal.proto.etcd.MaintenanceGrpc;
import dev.ordinal.proto.etcd.Member;
import dev.ordinal.proto.etcd.MemberListRequest;
import dev.ordinal.proto.etcd.MemberListResponse;
import dev.ordinal.proto.etcd.MoveLeaderRequest;
import dev.ordinal.proto.etcd.MoveLeaderResponse;
import dev.ordinal.proto.etcd.ResponseHeader;
import dev.ordinal.proto.etcd.StatusResponse;
import dev.ordinal.server.access.Right;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.api.StoreMember;
import dev.ordinal.server.api.StoreStatus;
import dev.ordinal.server.auth.AuditLog;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.etcd.call.EtcdBackend;
import dev.ordinal.server.etcd.call.EtcdCall;
import dev.ordinal.server.etcd.kv.EtcdError;
import dev.ordinal.server.etcd.kv.EtcdFailure;
import dev.ordinal.server.etcd.kv.Revisions;
import dev.ordinal.server.net.NodeAddress;
import dev.ordinal.server.outbound.TrafficClass;
import io.grpc.ServerMethodDefinition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

/**
 * The services {@code Cluster}, {@code Maintenance} and {@code Auth}, as far as they are served.
 */
public final class EtcdMaintenance {
  private final EtcdBackend backend;
  private final StoreApi store;
  private final String peerScheme;

  public EtcdMaintenance(EtcdBackend backend, boolean peersUseTls) {
    this.backend = backend;
    this.store = backend.store();
    this.peerScheme = peersUseTls ? "https://" : "http://";
  }

  public List<ServerMethodDefinition<?, ?>> methods() {
    return List.of(
        EtcdCall.method(backend, ClusterGrpc.getMemberListMethod(), this::memberList),
        EtcdCall.method(backend, MaintenanceGrpc.getStatusMethod(), (_, call) -> status(call)),
        EtcdCall.method(backend, MaintenanceGrpc.getAlarmMethod(), this::alarm),
        EtcdCall.method(
            backend, MaintenanceGrpc.getDefragmentMethod(), (_, call) -> defragment(call)),
        EtcdCall.method(backend, MaintenanceGrpc.getHashMethod(), (_, call) -> hash(call)),
        EtcdCall.method(backend, MaintenanceGrpc.getHashKVMethod(), this::hashKv),
        EtcdCall.method(backend, MaintenanceGrpc.getMoveLeaderMethod(), this::moveLeader),
        EtcdCall.method(backend, AuthGrpc.getAuthStatusMethod(), (_, call) -> authStatus(call)),
        EtcdCall.method(
            backend,
            AuthGrpc.getAuthenticateMethod(),
            (_, call) -> call.fail(EtcdError.AUTH_NOT_ENABLED.failure())));
  }

  private void memberList(MemberListRequest request, EtcdCall<MemberListResponse> call) {
    if (request.getLinearizable()) {
      call.readLinearizably(_ -> call.answer(members()));
    } else {
      call.answer(members());
    }
  }

  private MemberListResponse members() {
    MemberListResponse.Builder response = MemberListResponse.newBuilder();
    response.setHeader(backend.header().toBuilder().clearRevision());
    for (StoreMember each : store.members()) {
      Member.Builder member =
          response
              .addMembersBuilder()
              .setID(each.node())
              .setName("node-" + each.node())
              .setIsLearner(!each.voter());
      NodeAddress address = each.address();
      if (address != null) {
        member.addPeerURLs(peerScheme + address.peers());
      }
      if (!each.etcdUrl().isEmpty()) {
        member.addClientURLs(each.etcdUrl());
      }
    }
    return response.build();
  }

  private void status(EtcdCall<StatusResponse> call) {
    StoreStatus status = store.status();
    ReplicaView consensus = status.consensus();
    // The view of consensus may be as old as a heartbeat.
    long applied = status.head().slot().slot();
    ResponseHeader header = backend.header();
    StatusResponse.Builder response =
        StatusResponse.newBuilder()
            .setHeader(header)
            .setVersion(backend.settings().version())
            .setDbSize(status.space().usedBytes())
            .setDbSizeInUse(status.space().usedBytes())
            .setLeader(consensus.leader())
            .setRaftIndex(Math.max(consensus.decided(), applied))
            .setRaftAppliedIndex(applied)
            .setRaftTerm(header.getRaftTerm())
            .setIsLearner(consensus.role() == ReplicaView.Role.LEARNER);
    if (consensus.leader() == 0) {
      response.addErrors(EtcdError.NO_LEADER.text());
    }
    if (backend.isFull()) {
      response.addErrors("memberID:%d alarm:NOSPACE ".formatted(store.node()));
    }
    call.answer(response.build());
  }

  /** The only alarm is a full store. It ends by itself when there is space again. */
  private void alarm(AlarmRequest request, EtcdCall<AlarmResponse> call) {
    AlarmResponse.Builder response = AlarmResponse.newBuilder().setHeader(backend.header());
    switch (request.getAction()) {
      case GET -> {
        if (backend.isFull() && request.getAlarm() != AlarmType.CORRUPT) {
          response.addAlarmsBuilder().setMemberID(store.node()).setAlarm(AlarmType.NOSPACE);
        }
      }
      case DEACTIVATE -> {
        if (backend.isFull()) {
          throw EtcdFailure.own(
              Code.FAILED_PRECONDITION,
              "the alarm ends once space has been freed; 'ordinal status' says how");
        }
      }
      case ACTIVATE, UNRECOGNIZED ->
          throw EtcdFailure.own(Code.UNIMPLEMENTED, "clients cannot raise alarms");
    }
    call.answer(response.build());
  }

  /** There is nothing to do: the store compacts its files in the background. */
  private void defragment(EtcdCall<DefragmentResponse> call) {
    call.answer(DefragmentResponse.getDefaultInstance());
  }

  private void hash(EtcdCall<HashResponse> call) {
    Head.OrderTip last = store.head().order();
    call.answer(
        HashResponse.newBuilder()
            .setHeader(backend.header(last.order()))
            .setHash(shortened(last.digest()))
            .build());
  }

  private void hashKv(HashKVRequest request, EtcdCall<HashKVResponse> call) {
    call.inPool(TrafficClass.INTERACTIVE, () -> call.answer(hashAt(request.getRevision())));
  }

  private HashKVResponse hashAt(long revision) {
    Head head = store.head();
    long latest = head.order().order();
    long compacted = Revisions.compactedThrough(head);
    EtcdError objection = Revisions.objection(revision, compacted, latest);
    if (objection != null) {
      throw objection.failure();
    }
    Digest digest = revision > 0 ? store.digestAt(revision) : head.order().digest();
    return HashKVResponse.newBuilder()
        .setHeader(backend.header(latest))
        .setHash(shortened(Objects.requireNonNull(digest)))
        .setCompactRevision(compacted == 0 ? -1 : compacted)
        .build();
  }

  private static int shortened(Digest digest) {
    return ByteBuffer.wrap(digest.bytes()).getInt();
  }

  private void moveLeader(MoveLeaderRequest request, EtcdCall<MoveLeaderResponse> call) {
    if (store.status().consensus().role() != ReplicaView.Role.LEADER) {
      throw EtcdError.NOT_LEADER.failure();
    }
    long target = request.getTargetID();
    if (store.members().stream().noneMatch(each -> each.voter() && each.node() == target)) {
      throw EtcdError.BAD_TRANSFEREE.failure();
    }
    if (!call.authorize(Right.ADMIN, () -> List.of(KeyRange.EVERYTHING))) {
      return;
    }
    AuthorizedCall caller = call.caller();
    if (caller != null) {
      AuditLog.changed(caller, "targetID: " + target);
    }
    if (target == store.node()) {
      call.answer(MoveLeaderResponse.getDefaultInstance());
    } else {
      store.transferLeadership((int) target, answer -> call.later(() -> moved(answer, call)));
    }
  }

  private static void moved(RequestAnswer answer, EtcdCall<MoveLeaderResponse> call) {
    if (answer instanceof RequestAnswer.NotLeader) {
      throw EtcdError.NOT_LEADER.failure();
    }
    if (!(answer instanceof RequestAnswer.Transferred)) {
      throw EtcdFailure.own(
          Code.UNAVAILABLE, "the member did not take over; check that it runs and has caught up");
    }
    call.answer(MoveLeaderResponse.getDefaultInstance());
  }

  /** It reports etcd's passwords, and not Ordinal's access control. */
  private void authStatus(EtcdCall<AuthStatusResponse> call) {
    call.answer(
        AuthStatusResponse.newBuilder().setHeader(backend.header()).setAuthRevision(1).build());
  }
}
