package dev.ordinal.cli.extension;

import dev.ordinal.client.admin.AccessControl;
import dev.ordinal.client.admin.AccessRule;
import java.util.List;
import picocli.CommandLine.Command;

/** Options that name further rights of a role. An implementation is a picocli mixin. */
public interface RightOptions {
  /** The rules in which the store keeps the rights that were named. */
  List<AccessRule> grantsTo(String role);

  /** Throws {@link IllegalArgumentException} if these rules must not join the stored ones. */
  default void check(AccessControl access, List<AccessRule> added) {}

  /** What the user should know after these rights were granted, in lines. */
  List<String> warnings(AccessControl access, String role);

  /** Returns the options of the extension, or none if it is not installed. */
  static RightOptions load() {
    return ClusterExtension.installed().map(ClusterExtension::rightOptions).orElseGet(None::new);
  }

  /** The store alone has no further rights. */
  @Command(footer = "%nThe rights for clusters come with " + ClusterExtension.PACKAGE + ".")
  final class None implements RightOptions {
    @Override
    public List<AccessRule> grantsTo(String role) {
      return List.of();
    }

    @Override
    public List<String> warnings(AccessControl access, String role) {
      return List.of();
    }
  }
}
