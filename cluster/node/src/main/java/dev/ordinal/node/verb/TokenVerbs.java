package dev.ordinal.node.verb;

import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.node.enrol.ServerAccess;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.JoinToken;
import dev.ordinal.node.registry.Machine;
import dev.ordinal.node.registry.Tokens;
import dev.ordinal.terminal.Durations;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Table;
import dev.ordinal.terminal.Within;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs {@code node token}. */
@Command(
    name = "token",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Manages the tokens with which machines join. Run it on a server.")
public final class TokenVerbs {
  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      description = "Makes a token, and prints the command that joins with it.")
  void create(
      @Mixin NodeDirOption dir,
      @Mixin TermOptions terms,
      @Option(names = "--quiet", description = "Print only the token.") boolean quiet) {
    Optional<Duration> ephemeral = terms.ephemeral();
    try (ServerAccess server = new ServerAccess(dir.folder())) {
      Invitation invitation =
          Invitation.create(
              server,
              new Tokens.Terms(
                  terms.role,
                  Objects.requireNonNullElse(terms.cluster, server.settings().cluster()),
                  Objects.requireNonNullElse(terms.life, Invitation.usualLife(terms.role)),
                  Optional.ofNullable(terms.uses),
                  ephemeral));
      System.out.println(quiet ? invitation.token().text() : invitation.text());
    }
  }

  /** What a new token allows: a picocli mixin. */
  static final class TermOptions {
    private static final String ABSENCE = Machine.EPHEMERAL_MINUTES + "m";

    @Option(
        names = "--role",
        paramLabel = "server|worker",
        defaultValue = "worker",
        description = "The role of the machines that join (default: ${DEFAULT-VALUE}).")
    private Role role = Role.WORKER;

    @Within.Time(min = "1s", max = "3650d")
    @Option(
        names = "--ttl",
        paramLabel = "TIME",
        converter = Grammar.TimeWithUnit.class,
        description = "How long it is valid. Default: 1h for a server, 24h for a worker.")
    private @Nullable Duration life;

    @Option(
        names = "--cluster",
        paramLabel = "NAME",
        description = "The ECS cluster of the machines' agents. Default: this server's.")
    private @Nullable String cluster;

    @Within(min = 1, max = 5_000)
    @Option(
        names = "--uses",
        paramLabel = "N",
        description = "How many machines can join with it. Default: any number.")
    private @Nullable Integer uses;

    @Within.Time(min = "1m", max = "3650d")
    @Option(
        names = "--ephemeral",
        arity = "0..1",
        fallbackValue = ABSENCE,
        paramLabel = "TIME",
        converter = Grammar.TimeWithUnit.class,
        description =
            "Remove each of its workers once that has been away for TIME, by default "
                + ABSENCE
                + ".")
    private @Nullable Duration absence;

    private Optional<Duration> ephemeral() {
      if (absence != null && role != Role.WORKER) {
        throw new IllegalArgumentException("only a worker can be --ephemeral; leave out --role");
      }
      return Optional.ofNullable(absence);
    }
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "Lists the valid tokens, without their secrets.")
  void list(@Mixin NodeDirOption dir, @Mixin JsonOption json) {
    try (ServerAccess server = new ServerAccess(dir.folder())) {
      if (json.isOn()) {
        server.tokens().valid(Instant.now()).forEach(json::print);
        return;
      }
      Table table = new Table("ID", "ROLE", "CLUSTER", "EXPIRES", "USES LEFT", "EPHEMERAL");
      server
          .tokens()
          .valid(Instant.now())
          .forEach(each ->
              table.row(
                  each.id(),
                  each.role(),
                  each.cluster(),
                  each.expiry(),
                  each.usesLeft().map(Object::toString).orElse("-"),
                  each.ephemeral().map(Durations::text).orElse("-")));
      System.out.println(table.text());
    }
  }

  @Command(
      name = "revoke",
      mixinStandardHelpOptions = true,
      description = "Ends a token. Machines that have joined with it stay.")
  void revoke(
      @Mixin NodeDirOption dir,
      @Parameters(paramLabel = "ID", description = "The token's ID, or the whole token.")
          String token) {
    String id = token.contains(".") ? JoinToken.parse(token).id() : token;
    try (ServerAccess server = new ServerAccess(dir.folder())) {
      server.tokens().revoke(id);
      System.out.println("revoked token " + id);
    }
  }
}
