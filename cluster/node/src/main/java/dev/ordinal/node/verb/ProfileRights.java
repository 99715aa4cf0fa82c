package dev.ordinal.node.verb;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.access.Team;
import dev.ordinal.manager.program.StoredRights;
import dev.ordinal.node.registry.Grants;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The rights that a new profile gets: a picocli mixin. */
final class ProfileRights {
  @Option(names = "--admin", description = "Give it all rights. By default it has none.")
  private boolean isAdmin;

  @Option(
      names = "--team",
      paramLabel = "[CLUSTER/]SHARE",
      description = "Make it a member of this team, which owns the work of its share.")
  private @Nullable String team;

  /** Throws {@link IllegalArgumentException} if the options are wrong. */
  void check() {
    if (team().isPresent() && isAdmin) {
      throw new IllegalArgumentException("--admin excludes --team; give one of them");
    }
  }

  private Optional<Team> team() {
    return Optional.ofNullable(team)
        .map(name -> Team.parse(name.contains("/") ? name : "default/" + name));
  }

  /** Grants them, and says what the profile may do. */
  void grantTo(String name, Grants grants) {
    Team own = team().orElse(null);
    if (isAdmin) {
      grants.makeAdministrator(name);
    } else if (own != null) {
      String role = grants.addTo(own, name);
      System.out.printf(
          "It has the role %s: the share %s, the families %2$s-* and the secrets %2$s/*.%n",
          role, own.share());
      StoredRights.voiding(grants.client().admin().access()).of(role, name).stream()
          .map(Printable::line)
          .forEach(System.err::println);
    } else {
      System.out.printf("'ordinal access grant ROLE ... --to %s' gives it rights.%n", name);
    }
  }
}
