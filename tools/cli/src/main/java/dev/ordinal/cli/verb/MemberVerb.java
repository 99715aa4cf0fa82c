package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.client.admin.MemberChange;
import dev.ordinal.client.admin.MemberList;
import dev.ordinal.client.admin.MemberVerdict;
import dev.ordinal.common.Printable;
import dev.ordinal.terminal.Table;
import dev.ordinal.terminal.Within;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** {@code ordinal member}: lists and changes the members. */
@Command(
    name = "member",
    mixinStandardHelpOptions = true,
    scope = ScopeType.INHERIT,
    description = "Shows the members of a store, and changes them while it runs.",
    synopsisSubcommandLabel =
        "add | demote | list | priority | promote | remove | replace | transfer")
public final class MemberVerb {
  private MemberVerb() {}

  @Command(
      name = "list",
      description = "Shows the members, their progress, and the nodes that wait to be added.")
  int list(@Mixin Store store) {
    return store.run((client, out) -> {
      MemberList list = client.admin().membership().list();
      out.print(list, () -> text(list));
      return list.byLeader() ? ExitCode.OK : ExitCode.UNAVAILABLE;
    });
  }

  private static String text(MemberList list) {
    Table table = new Table("NODE", "ROLE", "PRIORITY", "ADDRESS", "PEERS", "APPLIED", "STATE");
    for (MemberList.Member member : list.members()) {
      table.row(
          member.node(),
          member.role().name().toLowerCase(Locale.ROOT),
          String.valueOf(member.priority()),
          member.address(),
          member.peerAddress(),
          applied(member.progress()),
          member.node() == list.leader() ? "leads" : state(member.progress()));
    }
    for (MemberList.Guest guest : list.guests()) {
      table.row(
          guest.node(),
          "guest",
          "-",
          guest.address(),
          guest.peerAddress(),
          applied(guest.progress()),
          state(guest));
    }
    return "cluster %s, configuration %d, decided slot %,d%n%s%s"
        .formatted(
            list.cluster(), list.configuration(), list.decidedSlot(), table.text(), names(list));
  }

  /** Below the table, which may cut long cells: an administrator decides by the whole name. */
  private static String names(MemberList list) {
    return list.guests().stream()
        .filter(guest -> guest.awaitsAdmission() || !guest.certificateName().isEmpty())
        .map(guest ->
            "%nguest %d%s has %s"
                .formatted(
                    guest.node(),
                    guest.peerAddress().isEmpty() ? "" : " at " + Printable.of(guest.peerAddress()),
                    guest.certificateName().isEmpty()
                        ? "no certificate"
                        : "the certificate name " + Printable.of(guest.certificateName())))
        .collect(Collectors.joining());
  }

  private static Object applied(MemberList.@Nullable Progress progress) {
    return progress == null ? "-" : progress.appliedSlot();
  }

  private static String state(MemberList.Guest guest) {
    if (guest.awaitsAdmission()) {
      return "waits for admission";
    }
    return guest.address().isEmpty() ? "admitted, not connected" : state(guest.progress());
  }

  private static String state(MemberList.@Nullable Progress progress) {
    if (progress == null) {
      return "unknown";
    }
    return progress.ready()
        ? "ready"
        : "not ready, heard %,d ms ago".formatted(progress.silentMillis());
  }

  /** Requests a membership change, or its dry run. */
  static final class Change extends Store {
    @Option(
        names = "--dry-run",
        description = "Show the resulting members and quorum, and change nothing.")
    private boolean dryRun;

    int ask(MemberChange change) {
      return run((client, out) -> {
        MemberVerdict verdict =
            dryRun
                ? client.admin().membership().tryOut(change)
                : client.admin().membership().change(change);
        out.print(verdict, () -> text(verdict));
        return ExitCode.OK;
      });
    }

    private String text(MemberVerdict verdict) {
      if (verdict.unchanged()) {
        return "nothing to do: " + verdict.why();
      }
      int ready = verdict.voters().size() - verdict.notReady().size();
      return "%s configuration %d: voters %s, learners %s, first leader %d; %d of %d decide, %d %s"
          .formatted(
              dryRun ? "there would be" : "there is now",
              verdict.configuration(),
              verdict.voters(),
              verdict.learners(),
              verdict.firstLeader(),
              verdict.deciding(),
              verdict.voters().size(),
              ready,
              verdict.notReady().isEmpty() ? "are ready" : "are ready, not " + verdict.notReady());
    }
  }

  /** Restricts which node may join. */
  static final class Newcomer {
    @Option(
        names = "--name",
        paramLabel = "NAME",
        description =
            "The certificate name that the new node must have, as 'member list' shows it.")
    private @Nullable String name;
  }

  @Command(name = "add", description = "Admits a node that waits, and makes it a learner.")
  int add(
      @Mixin Change change,
      @Mixin Newcomer newcomer,
      @Within(min = 1)
          @Parameters(paramLabel = "NODE", description = "The node ID that it was formatted with.")
          int node) {
    return change.ask(new MemberChange.Add(node, newcomer.name));
  }

  @Command(name = "promote", description = "Makes a learner that is ready a voter.")
  int promote(
      @Mixin Change change,
      @Within(min = 1) @Parameters(paramLabel = "NODE", description = "The learner.") int node) {
    return change.ask(new MemberChange.Promote(node));
  }

  @Command(name = "demote", description = "Makes a voter a learner.")
  int demote(
      @Mixin Change change,
      @Within(min = 1) @Parameters(paramLabel = "NODE", description = "The voter.") int node) {
    return change.ask(new MemberChange.Demote(node));
  }

  @Command(
      name = "replace",
      description = {
        "Replaces a member with a waiting node or a learner, in one step.",
        "A node that waits for admission is admitted first.",
        "If OLD and NEW are equal, a new disk or certificate name replaces the old one."
      })
  int replace(
      @Mixin Change change,
      @Mixin Newcomer newcomer,
      @Within(min = 1)
          @Parameters(index = "0", paramLabel = "OLD", description = "The member to replace.")
          int old,
      @Within(min = 1)
          @Parameters(index = "1", paramLabel = "NEW", description = "The node that replaces it.")
          int with) {
    return change.ask(new MemberChange.Replace(old, with, newcomer.name));
  }

  @Command(
      name = "remove",
      description = {
        "Removes a member, the leader too; its process can be stopped afterwards.",
        "Withdraws the admission of a guest."
      })
  int remove(
      @Mixin Change change,
      @Within(min = 1) @Parameters(paramLabel = "NODE", description = "The member or guest.")
          int node) {
    return change.ask(new MemberChange.Remove(node));
  }

  @Command(
      name = "priority",
      description = "Sets a member's priority. Leadership moves to the voter with the highest.")
  int priority(
      @Mixin Change change,
      @Within(min = 1) @Parameters(index = "0", paramLabel = "NODE", description = "The member.")
          int node,
      @Within(min = Long.MIN_VALUE)
          @Parameters(
              index = "1",
              paramLabel = "PRIORITY",
              description = "Any whole number; members start with 0.")
          int priority) {
    return change.ask(new MemberChange.SetPriority(node, priority));
  }

  @Command(name = "transfer", description = "Transfers leadership to another voter.")
  int transfer(
      @Mixin Store store,
      @Within(min = 1) @Parameters(paramLabel = "NODE", description = "The new leader.") int node) {
    return store.run((client, out) -> {
      client.admin().membership().transferLeadership(node);
      out.print(node, () -> "node %d leads".formatted(node));
      return ExitCode.OK;
    });
  }
}
