package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.extension.RightOptions;
import dev.ordinal.client.Key;
import dev.ordinal.client.admin.AccessChange;
import dev.ordinal.client.admin.AccessControl;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.client.admin.AccessRules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** {@code ordinal access}: who may do what. */
@Command(
    name = "access",
    mixinStandardHelpOptions = true,
    scope = ScopeType.INHERIT,
    description = "Shows who may do what in a store, and changes it.",
    synopsisSubcommandLabel = "grant | key | list | off | on | revoke | show")
public final class AccessVerb {
  private static final List<AccessRule> ENFORCED = List.of(new AccessRule.Enforced());

  private AccessVerb() {}

  @Command(
      name = "list",
      description = "Shows all rules. A non-administrator sees only the rules about itself.")
  int list(@Mixin Store store) {
    return store.run((client, out) -> {
      AccessRules rules = client.admin().access().rules();
      AccessView view = AccessView.of(rules.identity(), rules.rules());
      out.print(view, view::text);
      return ExitCode.OK;
    });
  }

  @Command(name = "show", description = "Shows what an identity may do.")
  int show(
      @Mixin Store store,
      @Parameters(
              arity = "0..1",
              paramLabel = "IDENTITY",
              description = "The identity to show. Default: yours.")
          @Nullable String identity) {
    return store.run((client, out) -> {
      AccessRules all = client.admin().access().rules();
      String who = identity == null ? all.identity() : identity;
      AccessView view = AccessView.of(who, all.rules()).about(who);
      out.print(view, view::text);
      return ExitCode.OK;
    });
  }

  private static int change(Store store, List<AccessRule> add, List<AccessRule> remove) {
    return change(store, access -> access.change(add, remove));
  }

  private static int change(Store store, Function<AccessControl, AccessChange> change) {
    return store.run((client, out) -> {
      AccessChangeView view = AccessChangeView.of(change.apply(client.admin().access()));
      out.print(view, view::text);
      return ExitCode.OK;
    });
  }

  /** Removes rules: a picocli mixin. */
  static final class Removal {
    @Option(
        names = "--ignore-missing",
        description = "Succeed even if a rule to remove never existed.")
    private boolean ignoresMissing;

    private int remove(Store store, List<? extends AccessRule> rules, boolean force) {
      if (!ignoresMissing) {
        return change(store, access -> access.revoke(rules, force));
      }
      return change(
          store,
          access -> force ? access.force(List.of(), rules) : access.change(List.of(), rules));
    }
  }

  /** The rights of a role. */
  static final class Role extends Store {
    @Parameters(
        paramLabel = "ROLE",
        description = "The role's name: letters, digits, '-', '_' and '.'.")
    private String role = "";

    @Option(
        names = "--read",
        paramLabel = "PREFIX",
        description = "May read the keys under PREFIX.")
    private List<String> read = List.of();

    @Option(
        names = "--allocate",
        paramLabel = "PREFIX",
        description =
            "May read the keys under PREFIX and allocate from its pools, but not change them.")
    private List<String> allocate = List.of();

    @Option(
        names = "--write",
        paramLabel = "PREFIX",
        description = "May write and read the keys under PREFIX.")
    private List<String> write = List.of();

    @Option(
        names = "--subscribe",
        paramLabel = "PREFIX",
        description = "May subscribe to changes under PREFIX.")
    private List<String> subscribe = List.of();

    @Option(
        names = "--admin",
        paramLabel = "PREFIX",
        description = "Has all rights under PREFIX and may grant them. '' is the whole store.")
    private List<String> admin = List.of();

    @Mixin private RightOptions clusters = RightOptions.load();

    /** The rules that were named; {@code identities} have the role. */
    private List<AccessRule> rules(@Nullable List<String> identities) {
      List<AccessRule> rules = new ArrayList<>(clusters.grantsTo(role));
      read.forEach(prefix -> rules.add(grant(AccessRule.Right.READ, prefix)));
      allocate.forEach(prefix -> rules.add(grant(AccessRule.Right.ALLOCATE, prefix)));
      write.forEach(prefix -> rules.add(grant(AccessRule.Right.WRITE, prefix)));
      subscribe.forEach(prefix -> rules.add(grant(AccessRule.Right.SUBSCRIBE, prefix)));
      admin.forEach(prefix -> rules.add(grant(AccessRule.Right.ADMIN, prefix)));
      if (identities != null) {
        identities.forEach(identity -> rules.add(new AccessRule.Member(role, unquoted(identity))));
      }
      if (rules.isEmpty()) {
        throw usage("say which right, as in --read PREFIX, or whose role it is");
      }
      return rules;
    }

    /** Double quotes keep an identity with a comma in one piece. */
    private static String unquoted(String identity) {
      boolean quoted =
          identity.length() > 1 && identity.startsWith("\"") && identity.endsWith("\"");
      return quoted ? identity.substring(1, identity.length() - 1) : identity;
    }

    private AccessRule grant(AccessRule.Right right, String prefix) {
      return new AccessRule.Grant(role, right, keyOf(prefix));
    }

    /** Null stands for all keys. */
    private @Nullable Key keyOf(String prefix) {
      if (prefix.endsWith("*")) {
        say(
            "note: '*' is no wildcard, so this rule is about keys that begin with '%s'; type '%s'"
                    .formatted(prefix, prefix.substring(0, prefix.length() - 1))
                + " for the prefix that 'access list' shows as "
                + prefix);
      }
      return prefix.isEmpty() ? null : Key.of(prefix);
    }
  }

  @Command(
      name = "grant",
      description = {
        "Gives rights to a role, and the role to identities.",
        "In a PREFIX, a part {identity} stands for the caller's name, as in run/{identity}/."
      })
  int grant(
      @Mixin Role role,
      @Option(
              names = "--to",
              split = ",",
              paramLabel = "IDENTITY",
              description =
                  "Identities of certificates, tokens or access keys; '*' is everybody."
                      + " Put one with a comma in double quotes.")
          @Nullable List<String> to) {
    List<AccessRule> rules = role.rules(to);
    return change(
        role,
        access -> {
          role.clusters.check(access, rules);
          AccessChange done = access.change(rules, List.of());
          role.clusters.warnings(access, role.role).forEach(role::say);
          return done;
        });
  }

  @Command(
      name = "revoke",
      description = {
        "Takes rights from a role, or the role from identities.",
        "Fails if another rule still grants one of these rights, or if a rule never existed.",
        "It is safe to repeat."
      })
  int revoke(
      @Mixin Role role,
      @Mixin Removal removal,
      @Option(
              names = "--from",
              split = ",",
              paramLabel = "IDENTITY",
              description = "The identities that lose the role.")
          @Nullable List<String> from,
      @Option(names = "--force", description = "Remove the rules even if others grant the same.")
          boolean force) {
    return removal.remove(role, role.rules(from), force);
  }

  @Command(
      name = "on",
      description = "Turns access control on: the store allows only what the rules grant.")
  int on(@Mixin Store store) {
    return change(store, ENFORCED, List.of());
  }

  @Command(
      name = "off",
      description = "Turns access control off: everybody may do everything. The rules stay.")
  int off(@Mixin Store store) {
    return change(store, List.of(), ENFORCED);
  }

  @Command(
      name = "key",
      description = {
        "Adds public keys: the store accepts tokens that are signed with them.",
        "To rotate keys, add the next one before you remove the last."
      })
  int key(@Mixin TokenKeyOptions keys, @Mixin Removal removal) throws IOException {
    keys.check();
    if (keys.isRemoval()) {
      return removal.remove(keys, keys.toRemove(), false);
    }
    if (removal.ignoresMissing) {
      throw keys.usage("--ignore-missing needs --remove");
    }
    return change(keys, keys.toAdd(), keys.toRemove());
  }
}
