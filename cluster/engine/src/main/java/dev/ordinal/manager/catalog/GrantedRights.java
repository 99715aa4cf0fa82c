package dev.ordinal.manager.catalog;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.access.Team;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Derives the rights on clusters from the store's access rules. */
@Internal
public final class GrantedRights {
  private static final String EVERYBODY = "*";

  private GrantedRights() {}

  /** While the rules are off, every identity has all rights. */
  public static Rights of(List<AccessRule> rules, String identity) {
    if (!rules.contains(new AccessRule.Enforced())) {
      return Rights.all(identity);
    }
    Set<String> roles = new HashSet<>();
    for (AccessRule rule : rules) {
      if (rule instanceof AccessRule.Member(String role, String member)
          && (member.equals(identity) || member.equals(EVERYBODY))) {
        roles.add(role);
      }
    }
    List<AccessRule.Grant> all = grants(rules);
    return of(identity, all.stream().filter(grant -> roles.contains(grant.role())).toList(), all);
  }

  /** Returns the rights of an identity with its {@code own} grants, among those of {@code all}. */
  public static Rights of(String identity, List<AccessRule.Grant> own, List<AccessRule.Grant> all) {
    List<String> writable = prefixes(own, true);
    return new Rights(
        identity, prefixes(own, false), writable, Team.grantedBy(writable, prefixes(all, true)));
  }

  /** The roles that have a team, by whether they also have the right to use the host. */
  public record TeamRoles(Team team, List<String> withHost, List<String> withoutHost) {}

  /**
   * Returns the teams of which some role may use the host. Who the members are does not matter, so
   * removing one extends no right.
   */
  public static List<TeamRoles> teamsThatUseHost(List<AccessRule> rules) {
    List<AccessRule.Grant> all = grants(rules);
    SetMultimap<Team, String> with = LinkedHashMultimap.create();
    SetMultimap<Team, String> without = LinkedHashMultimap.create();
    Multimaps.index(all, AccessRule.Grant::role)
        .asMap()
        .forEach((role, own) -> {
          Rights rights = of(role, List.copyOf(own), all);
          for (Team team : rights.teams()) {
            (rights.has(ClusterRight.USE_HOST, team.cluster()) ? with : without).put(team, role);
          }
        });
    return with.keySet().stream()
        .map(team ->
            new TeamRoles(team, List.copyOf(with.get(team)), List.copyOf(without.get(team))))
        .toList();
  }

  private static List<AccessRule.Grant> grants(List<AccessRule> rules) {
    return rules.stream()
        .filter(AccessRule.Grant.class::isInstance)
        .map(AccessRule.Grant.class::cast)
        .toList();
  }

  private static List<String> prefixes(List<AccessRule.Grant> grants, boolean toWrite) {
    return grants.stream()
        .filter(grant ->
            grant.right().includes(toWrite ? AccessRule.Right.WRITE : AccessRule.Right.READ))
        .map(grant ->
            grant.prefix() == null
                ? ""
                : new String(grant.prefix().toBytes(), StandardCharsets.UTF_8))
        .toList();
  }
}
