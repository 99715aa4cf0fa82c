package dev.ordinal.client.internal.admin;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Internals;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.admin.BackupStatus;
import dev.ordinal.client.admin.CommitTimes;
import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.client.admin.StoreSpace;
import dev.ordinal.client.internal.wire.RowCodec;
import dev.ordinal.proto.store.v1.Figures;
import dev.ordinal.proto.store.v1.Member;
import dev.ordinal.proto.store.v1.Space;
import dev.ordinal.proto.store.v1.StatusReply;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Decodes the status of a replica. */
final class StatusCodec {
  private StatusCodec() {}

  static ReplicaStatus status(StatusReply reply) {
    return new ReplicaStatus(
        reply.getNode(),
        role(reply.getRole()),
        reply.getLeader().getNode(),
        reply.getLeader().getAddress(),
        reply.getBallot(),
        reply.getCluster(),
        new HistoryId(reply.getHistory()),
        OrderId.of(reply.getCurrentOrder()),
        OrderId.of(reply.getFloor()),
        Internals.value(reply.getDigest()),
        new ReplicaStatus.Log(
            reply.getLogLength(),
            reply.getDecidedSlot(),
            reply.getAppliedSlot(),
            reply.getLogBase(),
            reply.getLogDiskBytes()),
        reply.getMembersList().stream().map(StatusCodec::member).toList(),
        figures(reply.getFigures()),
        reply.getFeatureLevel(),
        space(reply.getSpace()),
        lastBackup(reply),
        commitTimes(reply));
  }

  private static CommitTimes commitTimes(StatusReply reply) {
    var figures = reply.getFigures();
    return new CommitTimes(
        figures.getLedBatches(), Duration.of(figures.getLedMicros(), ChronoUnit.MICROS));
  }

  private static Optional<BackupStatus> lastBackup(StatusReply reply) {
    return RowCodec.time(reply.getLastBackupMillis())
        .map(time -> new BackupStatus(OrderId.of(reply.getLastBackupOrder()), time));
  }

  private static StoreSpace space(Space space) {
    StoreSpace.Level level =
        switch (space.getLevel()) {
          case OK -> StoreSpace.Level.OK;
          case NEARLY_FULL -> StoreSpace.Level.NEARLY_FULL;
          case FULL -> StoreSpace.Level.FULL;
          case LEVEL_UNSPECIFIED, UNRECOGNIZED -> StoreSpace.Level.UNRECOGNIZED;
        };
    return new StoreSpace(
        level,
        space.getUsedBytes(),
        space.getQuotaBytes(),
        space.getLimitingNode(),
        space.getQuotaSettingBytes(),
        space.getDiskFreeBytes(),
        space.getAdvice());
  }

  private static ReplicaStatus.Role role(StatusReply.Role role) {
    return switch (role) {
      case FOLLOWER -> ReplicaStatus.Role.FOLLOWER;
      case CANDIDATE -> ReplicaStatus.Role.CANDIDATE;
      case LEADER -> ReplicaStatus.Role.LEADER;
      case LEARNER -> ReplicaStatus.Role.LEARNER;
      case ROLE_UNSPECIFIED, UNRECOGNIZED -> ReplicaStatus.Role.UNRECOGNIZED;
    };
  }

  private static ReplicaStatus.Member member(Member member) {
    return new ReplicaStatus.Member(member.getNode(), member.getAddress(), member.getPeerAddress());
  }

  private static ReplicaStatus.Figures figures(Figures figures) {
    return new ReplicaStatus.Figures(
        figures.getCommitted(),
        figures.getRefused(),
        figures.getRefusedAtDoor(),
        figures.getBatches(),
        figures.getLogSyncs(),
        figures.getLogBytes(),
        figures.getLeaderChanges(),
        figures.getCpuMicros(),
        figures.getResidentBytes(),
        figures.getUptimeMillis());
  }
}
