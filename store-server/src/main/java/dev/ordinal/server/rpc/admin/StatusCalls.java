package dev.ordinal.server.rpc.admin;

import com.google.protobuf.ByteString;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.log.LogFigures;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.state.Head;
import dev.ordinal.proto.store.v1.Figures;
import dev.ordinal.proto.store.v1.Member;
import dev.ordinal.proto.store.v1.Space;
import dev.ordinal.proto.store.v1.StatusReply;
import dev.ordinal.proto.store.v1.StatusRequest;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.api.StoreStatus;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.error.LeaderHints;
import dev.ordinal.server.net.NodeAddress;
import dev.ordinal.server.quota.DiskSpace;
import dev.ordinal.server.read.ReadConsistency;
import dev.ordinal.server.replica.StoreReplica;
import dev.ordinal.server.rpc.call.RpcCall;
import dev.ordinal.server.status.ProcessFigures;
import dev.ordinal.server.status.ReplicaFacts;
import java.util.Objects;

/**
 * The method {@code Status}. Every replica answers it at once. Only a request for the digest at an
 * order ID may wait, as a read does.
 */
public final class StatusCalls {
  private final StoreApi store;
  private final StoreReplica replica;
  private final ReplicaFacts facts;
  private final LeaderHints leaders;

  public StatusCalls(
      StoreApi store, StoreReplica replica, ReplicaFacts facts, LeaderHints leaders) {
    this.store = store;
    this.replica = replica;
    this.facts = facts;
    this.leaders = leaders;
  }

  public void status(StatusRequest request, RpcCall<StatusReply> call) {
    long digestAt = request.getDigestAt();
    if (digestAt != 0) {
      call.admit();
    }
    call.read(new ReadConsistency.At(digestAt), 0, _ -> call.answer(status(digestAt)));
  }

  private StatusReply status(long digestAt) {
    StoreStatus now = store.status();
    ReplicaView view = now.consensus();
    Head head = now.head();
    StatusReply.Builder status =
        StatusReply.newBuilder()
            .setNode(facts.node())
            .setCluster(Formatting.bits(facts.folder().identity().clusterId()))
            .setHistory(head.history())
            .setRole(role(view.role()))
            .setLeader(leaders.hint(view.leader()))
            .setBallot(view.promised().toString())
            .setLogLength(Math.max(view.length(), head.slot().slot()))
            .setLogBase(facts.folder().log().base().slot())
            .setLogDiskBytes(facts.folder().log().bytes())
            .setDecidedSlot(Math.max(view.decided(), head.slot().slot()))
            .setAppliedSlot(head.slot().slot())
            .setCurrentOrder(head.order().order())
            .setFloor(head.retention().floor())
            .setDigest(ByteString.copyFrom(digest(digestAt, head).bytes()))
            .setFeatureLevel(head.settings().level().version())
            .setLastBackupOrder(head.settings().lastBackup().order())
            .setLastBackupMillis(head.settings().lastBackup().completeAtMillis())
            .setSpace(space(now.space(), head))
            .setFigures(figures());
    for (int node : view.configuration().nodes()) {
      NodeAddress address = facts.peers().address(node);
      if (address != null) {
        status.addMembers(
            Member.newBuilder()
                .setNode(node)
                .setAddress(address.clients().toString())
                .setPeerAddress(address.peers().toString()));
      }
    }
    return status.build();
  }

  private Space space(DiskSpace space, Head head) {
    return Space.newBuilder()
        .setLevel(Space.Level.valueOf(space.level().name()))
        .setUsedBytes(space.usedBytes())
        .setQuotaBytes(space.quotaBytes())
        .setLimitingNode(space.limitingNode())
        .setQuotaSettingBytes(head.settings().quotaBytes())
        .setDiskFreeBytes(facts.folder().volume().freeBytes())
        .setAdvice(space.level() == DiskSpace.Level.OK ? "" : facts.gate().advice())
        .build();
  }

  private Digest digest(long at, Head head) {
    Digest digest = at == 0 ? head.order().digest() : replica.journal().digestAt(at);
    return Objects.requireNonNull(digest, () -> "no digest at the applied order ID " + at);
  }

  private static StatusReply.Role role(ReplicaView.Role role) {
    return switch (role) {
      case FOLLOWER -> StatusReply.Role.FOLLOWER;
      case CANDIDATE -> StatusReply.Role.CANDIDATE;
      case LEADER -> StatusReply.Role.LEADER;
      case LEARNER -> StatusReply.Role.LEARNER;
    };
  }

  private Figures figures() {
    LogFigures log = facts.folder().log().figures();
    return Figures.newBuilder()
        .setCommitted(replica.counts().committed())
        .setRefused(replica.counts().refused())
        .setRefusedAtDoor(replica.counts().refusedByPrecheck())
        .setBatches(replica.counts().batches())
        .setLedBatches(replica.counts().ledBatches())
        .setLedMicros(replica.counts().ledNanos() / 1_000)
        .setLogSyncs(log.groups())
        .setLogBytes(log.bytes())
        .setLeaderChanges(facts.leaderChanges().getAsLong())
        .setCpuMicros(ProcessFigures.cpuMicros())
        .setResidentBytes(ProcessFigures.residentBytes())
        .setUptimeMillis(ProcessFigures.uptimeMillis())
        .build();
  }
}
