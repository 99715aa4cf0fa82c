package dev.ordinal.server.rpc.backup;

import dev.ordinal.journal.backup.BackupHolds;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.state.Head;
import dev.ordinal.proto.backup.v1.BackupHold;
import dev.ordinal.proto.backup.v1.CompletedBackup;
import dev.ordinal.proto.backup.v1.TrackReply;
import dev.ordinal.proto.backup.v1.TrackRequest;
import dev.ordinal.proto.store.v1.Command;
import dev.ordinal.server.data.DataFolder;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.rpc.call.RpcCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The method {@code Track}: turns a request into commands for the log. */
final class BackupTracking {
  private static final int NAME_BYTES_MAX = 100;
  private static final long LEASE_MILLIS = Duration.ofDays(1).toMillis();
  private static final long LEASE_MILLIS_MAX = Duration.ofDays(7).toMillis();

  private BackupTracking() {}

  static void track(TrackRequest request, DataFolder folder, RpcCall<TrackReply> call) {
    boolean isProved = ContinuityCheck.require(request.getEnd(), folder);
    Head head = folder.journal().head();
    requireValid(request, head);
    String name = BackupHolds.PREFIX + request.getName();
    TrackReply.Builder reply =
        TrackReply.newBuilder().setHistory(head.history()).setProved(isProved);
    List<Command.Builder> commands = new ArrayList<>();
    if (request.hasHold()) {
      BackupHold hold = request.getHold();
      reply.setHeldOrder(hold.hasOrder() ? hold.getOrder() : head.order().order());
      commands.add(placeHold(name, reply.getHeldOrder(), hold.getLeaseMillis()));
    } else if (request.getRelease()) {
      Command.Builder release = Command.newBuilder();
      release.getRetentionBuilder().getReleaseHoldBuilder().setName(name);
      commands.add(release);
    }
    if (request.hasCompleted()) {
      commands.add(noteBackup(request.getCompleted()));
      reply.setRecorded(true);
    }
    if (commands.isEmpty()) {
      call.answer(reply.build());
      return;
    }
    call.propose(
        commands,
        outcome -> {
          call.expect(Outcome.Retains.class, outcome);
          return reply.build();
        });
  }

  private static void requireValid(TrackRequest request, Head head) {
    int nameBytes = request.getNameBytes().size();
    if (nameBytes < 1 || nameBytes > NAME_BYTES_MAX) {
      throw Errors.malformed(
          "a backup's name has 1 to %d bytes, not %d".formatted(NAME_BYTES_MAX, nameBytes));
    }
    if (request.hasHold() && request.getRelease()) {
      throw Errors.malformed("a request places a hold or releases it, not both");
    }
    long leaseMillis = request.getHold().getLeaseMillis();
    if (Long.compareUnsigned(leaseMillis, LEASE_MILLIS_MAX) > 0) {
      throw Errors.limit("milliseconds of a backup's hold", leaseMillis, LEASE_MILLIS_MAX);
    }
    CompletedBackup completed = request.getCompleted();
    if (request.hasCompleted() && completed.getHistory() != head.history()) {
      throw Errors.notRetained(
          "the backup is of history %016x, but this store has history %016x"
              .formatted(completed.getHistory(), head.history()),
          Errors.retained(head.retention().floor(), head.order().order(), head.history()));
    }
    if (Long.compareUnsigned(completed.getOrder(), head.order().order()) > 0) {
      throw Errors.beyondHead(completed.getOrder(), head);
    }
  }

  private static Command.Builder placeHold(String name, long order, long leaseMillis) {
    Command.Builder command = Command.newBuilder();
    command
        .getRetentionBuilder()
        .getPlaceHoldBuilder()
        .setName(name)
        .setOrder(order)
        .setLeaseMillis(leaseMillis == 0 ? LEASE_MILLIS : leaseMillis);
    return command;
  }

  private static Command.Builder noteBackup(CompletedBackup completed) {
    Command.Builder command = Command.newBuilder();
    command
        .getSettingsBuilder()
        .getBackupBuilder()
        .setOrder(completed.getOrder())
        .setCompleteAtMillis(completed.getCompleteAtMillis());
    return command;
  }
}
