package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.client.admin.StoreSpace;
import dev.ordinal.common.Printable;
import dev.ordinal.terminal.Screen;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How full the store is, as {@code status} and {@code journal quota} print it. */
final class SpaceView {
  private SpaceView() {}

  /** The JSON form. */
  record Json(
      String level,
      long usedBytes,
      long quotaBytes,
      int limitingNode,
      long quotaSettingBytes,
      long diskFreeBytes) {
    static Json of(StoreSpace space) {
      return new Json(
          space.level().name().toLowerCase(Locale.ROOT).replace('_', '-'),
          space.usedBytes(),
          space.quotaBytes(),
          space.limitingNode(),
          space.quotaSettingBytes(),
          space.diskFreeBytes());
    }
  }

  /** Sets the quota, unless {@code bytes} is null. Asks the leader, which has applied it first. */
  static ExitCode setAndShow(OrdinalClient client, Printer out, Store store, @Nullable Long bytes) {
    List<Reply<ReplicaStatus>> replies =
        Reply.withLeader(
            Reply.ofAll(client, client.admin()::status, SpaceView::leads, Duration.ZERO),
            client.admin()::status,
            status -> status);
    Optional<Reply<ReplicaStatus>> leader =
        replies.stream().filter(reply -> reply.answer() != null && leads(reply.answer())).findAny();
    if (leader.isEmpty()) {
      Optional<Reply<ReplicaStatus>> refusal = replies.stream().filter(Reply::refused).findFirst();
      store.say(refusal.map(Reply::complaint).orElse("no replica leads"));
      return Reply.failureOf(replies);
    }
    if (bytes != null) {
      client.admin().retention().setQuota(bytes);
    }
    StoreSpace space = client.admin().status(leader.get().address()).space();
    String text = text(space);
    out.print(Json.of(space), () -> text);
    return ExitCode.OK;
  }

  private static boolean leads(ReplicaStatus status) {
    return status.role() == ReplicaStatus.Role.LEADER;
  }

  /** One line: the figures, or a warning with the commands that make room. */
  static String text(StoreSpace space) {
    return switch (space.level()) {
      case FULL ->
          Screen.alarm("the store is full and refuses writes: " + Printable.line(space.advice()));
      case NEARLY_FULL ->
          Screen.alarm("the store is nearly full: " + Printable.line(space.advice()));
      case OK, UNRECOGNIZED ->
          "disk: %,d MiB of a quota of %,d MiB, %s"
              .formatted(space.usedBytes() >> 20, space.quotaBytes() >> 20, source(space));
    };
  }

  private static String source(StoreSpace space) {
    if (space.limitingNode() == 0) {
      return "set by an operator";
    }
    String disk = "given by the disk of node " + space.limitingNode();
    return space.quotaSettingBytes() == 0
        ? disk
        : "%s, which is too small for the %,d MiB that are set"
            .formatted(disk, space.quotaSettingBytes() >> 20);
  }
}
