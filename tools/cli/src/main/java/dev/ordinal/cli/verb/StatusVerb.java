package dev.ordinal.cli.verb;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.print.Shown;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.client.admin.StoreSpace;
import dev.ordinal.terminal.Screen;
import dev.ordinal.terminal.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ordinal status}: who leads, who is down, and how far each replica is. */
@Command(
    name = "status",
    description = "Shows each replica: who leads, who is down, and how far each is.",
    footerHeading = "%nExit code:%n",
    footer = {
      "  0 if a replica leads, 3 if none does; with --strict also 3 if a replica is down.",
      "  1 if the store refuses this caller."
    })
public final class StatusVerb extends StoreVerb {
  private static final int DIGEST_SHOWN = 12;

  /** How long the other replicas may take once the leader has answered. */
  private static final Duration AFTER_THE_LEADER = Duration.ofMillis(700);

  @Option(
      names = "--strict",
      description = "Fail if any replica is down, and wait --timeout for it.")
  private boolean strict;

  @Option(
      names = {"-v", "--verbose"},
      description = "Also show each replica's log, its free disk and feature level, and the quota.")
  private boolean verbose;

  /** The JSON form of an answer. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Standing(
      int node,
      String role,
      int leader,
      String ballot,
      ReplicaStatus.Log log,
      long order,
      long floor,
      String digest,
      ReplicaStatus.Figures figures,
      String featureLevel,
      SpaceView.Json space,
      @Nullable BackupView lastBackup) {
    static Standing of(ReplicaStatus status) {
      return new Standing(
          status.node(),
          roleName(status),
          status.leader(),
          status.ballot(),
          status.log(),
          status.current().value(),
          status.floor().value(),
          Shown.hex(status.digest()),
          status.figures(),
          status.featureLevel(),
          SpaceView.Json.of(status.space()),
          backupOf(status).orElse(null));
    }
  }

  @Override
  ExitCode run(OrdinalClient client, Printer out) {
    Function<String, ReplicaStatus> question = client.admin()::status;
    Duration rest = strict ? store.timeout() : AFTER_THE_LEADER;
    List<Reply<ReplicaStatus>> replies =
        Reply.withLeader(
            Reply.ofAll(client, question, StatusVerb::leads, rest), question, status -> status);
    out.print(replies.stream().map(reply -> reply.as(Standing::of)).toList(), () -> text(replies));
    List<ReplicaStatus> up = answers(replies);
    if (up.stream().noneMatch(StatusVerb::leads)) {
      return Reply.failureOf(replies);
    }
    if (!strict || up.size() == replies.size()) {
      return ExitCode.OK;
    }
    boolean isAnyDown =
        replies.stream().anyMatch(reply -> reply.answer() == null && !reply.refused());
    return isAnyDown ? ExitCode.REPLICA_DOWN : ExitCode.REFUSED;
  }

  private static List<ReplicaStatus> answers(List<Reply<ReplicaStatus>> replies) {
    return replies.stream().map(Reply::answer).filter(Objects::nonNull).toList();
  }

  private static boolean leads(ReplicaStatus status) {
    return status.role() == ReplicaStatus.Role.LEADER;
  }

  private static String roleName(ReplicaStatus status) {
    return status.role().name().toLowerCase(Locale.ROOT);
  }

  private static Optional<BackupView> backupOf(ReplicaStatus status) {
    return status.lastBackup().map(backup -> BackupView.of(backup, Instant.now()));
  }

  private void addHealth(ReplicaStatus status, List<String> lines) {
    if (verbose || status.space().level() != StoreSpace.Level.OK) {
      lines.add(SpaceView.text(status.space()));
    }
    if (verbose || status.lastBackup().isPresent()) {
      lines.add(
          backupOf(status)
              .map(BackupView::text)
              .orElse("last backup: none; './ordinal backup save' makes one"));
    }
  }

  private String text(List<Reply<ReplicaStatus>> replies) {
    Table table = new Table("NODE", "ADDRESS", "ROLE", "ORDER ID", "DIGEST", "MEMORY MIB");
    Table logs =
        new Table(
            "NODE",
            "BALLOT",
            "FIRST SLOT",
            "DECIDED",
            "APPLIED",
            "LOG MIB",
            "DISK FREE MIB",
            "FEATURE LEVEL");
    List<String> lines = new ArrayList<>();
    for (Reply<ReplicaStatus> reply : replies) {
      ReplicaStatus status = reply.answer();
      if (status == null) {
        table.row("-", reply.address(), reply.refused() ? "refuses" : "down", "-", "-", "-");
        lines.add(Screen.alarm(reply.complaint()));
        continue;
      }

      table.row(
          status.node(),
          reply.address(),
          roleName(status),
          status.current().value(),
          Shown.hex(status.digest()).substring(0, DIGEST_SHOWN),
          status.figures().residentBytes() >> 20);
      ReplicaStatus.Log log = status.log();
      logs.row(
          status.node(),
          status.ballot(),
          log.base() + 1,
          log.decidedSlot(),
          log.appliedSlot(),
          log.diskBytes() >> 20,
          status.space().diskFreeBytes() >> 20,
          status.featureLevel());
    }
    if (answers(replies).stream().noneMatch(StatusVerb::leads)
        && replies.stream().noneMatch(Reply::refused)) {
      lines.add(Screen.alarm("no replica leads, so nothing can be written"));
    }
    answers(replies).stream()
        .sorted(Comparator.comparing(answer -> !leads(answer)))
        .findFirst()
        .ifPresent(status -> addHealth(status, lines));
    lines.addFirst(table.text());
    if (verbose) {
      lines.add(1, System.lineSeparator() + logs.text());
    }
    return String.join(System.lineSeparator(), lines);
  }
}
