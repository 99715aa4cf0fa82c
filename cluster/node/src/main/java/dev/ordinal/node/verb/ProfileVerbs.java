package dev.ordinal.node.verb;

import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.node.enrol.Messages;
import dev.ordinal.node.enrol.ProfileFolder;
import dev.ordinal.node.enrol.ServerAccess;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.folder.PrivateFiles;
import dev.ordinal.node.registry.Administrators;
import dev.ordinal.node.registry.Machine;
import dev.ordinal.node.registry.Machines;
import dev.ordinal.node.registry.Profiles;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Table;
import dev.ordinal.terminal.Within;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The verbs {@code node profile}. */
@Command(
    name = "profile",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Manages the credentials of people and pipelines. Run it on a server.")
public final class ProfileVerbs {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** Managers read keys and rules once a second. */
  private static final Duration MANAGERS_LAG = Duration.ofSeconds(1);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      description =
          "Writes a folder with a certificate, an access key and the settings for ordinal and"
              + " aws. Running it again renews the profile, and keeps its rights and its --ttl.")
  void create(
      @Mixin NodeDirOption dir,
      @Parameters(paramLabel = "NAME", description = "The identity in the access rules.")
          String name,
      @Option(
              names = "--out",
              required = true,
              paramLabel = "DIR",
              description = "The folder to write. It must not exist.")
          Path out,
      @Within.Time(min = "1s", max = "3650d")
          @Option(
              names = "--ttl",
              paramLabel = "TIME",
              defaultValue = "365d",
              converter = Grammar.TimeWithUnit.class,
              description = "How long it is valid (default: ${DEFAULT-VALUE}).")
          Duration life,
      @Mixin ProfileRights rights) {
    rights.check();
    if (Files.exists(out)) {
      throw new IllegalArgumentException(out + " exists; name a new folder with --out");
    }
    try (ServerAccess server = new ServerAccess(dir.folder())) {
      Profiles.Entry profile =
          new Profiles(server.client())
              .create(
                  name,
                  server.folder().bundle().read().newest().id(),
                  Instant.now(),
                  GivenOptions.ofSubcommand(spec).of("--ttl", life),
                  life);
      ProfileFolder target = new ProfileFolder(out);
      server.credentials().writeProfile(profile, target);
      System.out.printf(
          "The profile %s is valid until %s. To use it:%n  . %s%n",
          name, profile.expiry(), ProfileFolder.quoted(target.script().toString()));
      rights.grantTo(name, server.grants());
    }
  }

  private record Line(String name, String state, Instant expiry) {}

  @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists the profiles.")
  void list(@Mixin NodeDirOption dir, @Mixin JsonOption json) {
    try (ServerAccess server = new ServerAccess(dir.folder())) {
      List<Line> lines = new ArrayList<>();
      KeyBundle.Keys newest = server.folder().bundle().read().newest();
      for (Profiles.Entry each : Profiles.all(server.client().snapshot())) {
        String valid = each.isOf(newest) ? "valid" : "outdated";
        String ended = each.revoked() ? "revoked" : "expired";
        lines.add(
            new Line(each.name(), each.isValid(Instant.now()) ? valid : ended, each.expiry()));
      }
      if (json.isOn()) {
        lines.forEach(json::print);
        return;
      }
      Table table = new Table("NAME", "STATE", "EXPIRES");
      lines.forEach(each -> table.row(each.name(), each.state(), each.expiry()));
      System.out.println(table.text());
    }
  }

  @Command(
      name = "revoke",
      mixinStandardHelpOptions = true,
      description =
          "Ends a profile's access key, and takes all its roles. A server replaces its"
              + " profile admin-NAME.")
  void revoke(
      @Mixin NodeDirOption dir,
      @Parameters(paramLabel = "NAME", description = "The profile.") String name)
      throws InterruptedException {
    try (ServerAccess server = new ServerAccess(dir.folder())) {
      Optional<String> owner =
          Machines.servers(server.client().snapshot()).stream()
              .map(Machine::name)
              .filter(each -> Administrators.isOf(each, name))
              .findAny();
      if (owner.isPresent()) {
        replaceAdministrator(server, owner.get());
      } else {
        new Profiles(server.client()).revoke(name);
      }
      Thread.sleep(MANAGERS_LAG);
      System.out.println("revoked profile " + name);
    }
  }

  private static void replaceAdministrator(ServerAccess server, String owner)
      throws InterruptedException {
    String identity = new Administrators(server.client()).replace(owner);
    if (owner.equals(server.settings().name())) {
      Path script = new ProfileFolder(server.folder().admin()).script();
      Waiting.untilDone(
          PATIENCE,
          "the profile is revoked; 'ordinal node start' writes the new one",
          () -> new Messages.Progress(PrivateFiles.read(script).contains(identity), ""));
    }
    System.out.printf(
        "The administrator of %s is now %s. Shells there must read admin/env again.%n",
        owner, identity);
  }
}
