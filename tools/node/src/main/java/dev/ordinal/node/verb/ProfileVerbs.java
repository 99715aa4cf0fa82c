package dev.ordinal.node.verb;

import dev.ordinal.node.enrol.ProfileFolder;
import dev.ordinal.node.enrol.ServerAccess;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.registry.Profiles;
import dev.ordinal.terminal.Table;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs {@code node profile}. */
@Command(
    name = "profile",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Manages the credentials of people and pipelines. Run it on a server.")
public final class ProfileVerbs {
  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      description =
          "Writes a folder with a certificate, an access key and the settings for ordinal and"
              + " aws. A repeat extends the profile.")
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
      @Option(
              names = "--ttl",
              paramLabel = "TIME",
              defaultValue = "365d",
              converter = Lifetime.class,
              description = "How long it is valid (default: ${DEFAULT-VALUE}).")
          Duration life,
      @Option(names = "--admin", description = "Give it all rights. By default it has none.")
          boolean isAdmin) {
    if (Files.exists(out)) {
      throw new IllegalArgumentException(out + " exists; name a new folder with --out");
    }
    try (ServerAccess server = new ServerAccess(dir.folder())) {
      Profiles.Entry profile = new Profiles(server.client()).create(name, Instant.now(), life);
      ProfileFolder target = new ProfileFolder(out);
      server.credentials().writeProfile(profile, target);
      System.out.printf(
          "The profile %s is valid until %s. To use it:%n  . %s%n",
          name, profile.expiry(), ProfileFolder.quoted(target.script().toString()));
      if (isAdmin) {
        server.grants().makeAdministrator(name);
      } else {
        System.out.printf("'ordinal access grant ROLE ... --to %s' gives it rights.%n", name);
      }
    }
  }

  @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists the profiles.")
  void list(@Mixin NodeDirOption dir) {
    try (ServerAccess server = new ServerAccess(dir.folder())) {
      Table table = new Table("NAME", "STATE", "EXPIRES");
      for (Profiles.Entry each : Profiles.all(server.client().snapshot())) {
        String ended = each.revoked() ? "revoked" : "expired";
        table.row(each.name(), each.isValid(Instant.now()) ? "valid" : ended, each.expiry());
      }
      System.out.println(table.text());
    }
  }

  @Command(
      name = "revoke",
      mixinStandardHelpOptions = true,
      description = "Ends a profile's access key, and takes all its roles.")
  void revoke(
      @Mixin NodeDirOption dir,
      @Parameters(paramLabel = "NAME", description = "The profile.") String name) {
    try (ServerAccess server = new ServerAccess(dir.folder())) {
      new Profiles(server.client()).revoke(name);
      System.out.println("revoked profile " + name);
    }
  }
}
