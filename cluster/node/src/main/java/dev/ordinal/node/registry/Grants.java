package dev.ordinal.node.registry;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Team;
import dev.ordinal.node.folder.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The access rules of machines and profiles. Every change is safe to repeat. */
public record Grants(OrdinalClient client) {
  /** The store makes this role for its first administrator. */
  private static final String ADMINISTRATORS = "administrators";

  public void grant(Machine machine) {
    String agents = "node-agents." + machine.cluster();
    List<AccessRule> rules = new ArrayList<>();
    rules.add(
        new AccessRule.Grant(
            agents, AccessRule.Right.WRITE, Key.of(ClusterRight.AGENT.prefix(machine.cluster()))));
    rules.add(new AccessRule.Member(agents, MachineIdentity.AGENT.of(machine.name())));
    if (machine.role() == Role.SERVER) {
      rules.add(new AccessRule.Member(ADMINISTRATORS, MachineIdentity.SERVER.of(machine.name())));
      rules.add(new AccessRule.Member(ADMINISTRATORS, MachineIdentity.ADMIN.of(machine.name())));
    }
    var _ = client.admin().access().change(rules, List.of());
  }

  /** Adds an identity to the role of a team, and returns the name of that role. */
  public String addTo(Team team, String identity) {
    String role = "team.%s.%s".formatted(team.cluster(), team.share());
    var _ =
        client
            .admin()
            .access()
            .change(
                List.of(
                    new AccessRule.Grant(
                        role,
                        AccessRule.Right.WRITE,
                        Key.of(ClusterRight.TEAM.prefix(team.toString()))),
                    new AccessRule.Member(role, identity)),
                List.of());
    return role;
  }

  public void makeAdministrator(String identity) {
    var _ =
        client
            .admin()
            .access()
            .change(List.of(new AccessRule.Member(ADMINISTRATORS, identity)), List.of());
  }

  /** Takes all roles from these identities, also those that were given by hand. */
  public void revoke(Predicate<String> identities) {
    List<AccessRule> held =
        client.admin().access().rules().rules().stream()
            .filter(rule ->
                rule instanceof AccessRule.Member member && identities.test(member.identity()))
            .toList();
    if (!held.isEmpty()) {
      var _ = client.admin().access().force(List.of(), held);
    }
  }
}
