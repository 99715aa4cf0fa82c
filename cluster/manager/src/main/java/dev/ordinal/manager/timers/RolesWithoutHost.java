package dev.ordinal.manager.timers;

import dev.ordinal.manager.access.Team;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.GrantedRights.TeamRoles;
import dev.ordinal.manager.catalog.Shelf;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The roles of a team that have lacked the right to use the host while another of its roles had it.
 * Their work may outlast them, and must not get the right because they have left the team.
 */
record RolesWithoutHost(List<String> roles) {
  /** By cluster and share. */
  private static final Shelf<RolesWithoutHost> SHELF =
      new Shelf<>("roles-without-host", RolesWithoutHost.class);

  /** Brings the team's row up to date, and returns its roles. */
  static List<String> record(ClusterStore store, TeamRoles now) {
    Team team = now.team();
    List<String> stored = stored(store.latest(), team);
    if (stored.equals(updated(stored, now))) {
      return stored;
    }
    return store.change(draft -> {
      List<String> roles = updated(stored(draft, team), now);
      if (roles.isEmpty()) {
        draft.delete(SHELF.in(team.cluster()), team.share());
      } else {
        draft.put(SHELF.in(team.cluster()), team.share(), new RolesWithoutHost(roles));
      }
      return roles;
    });
  }

  private static List<String> stored(Catalog seen, Team team) {
    return SHELF
        .in(team.cluster())
        .strictly(seen, team.share())
        .map(RolesWithoutHost::roles)
        .orElse(List.of());
  }

  private static List<String> updated(List<String> stored, TeamRoles now) {
    if (now.withoutHost().isEmpty() && stored.stream().anyMatch(now.withHost()::contains)) {
      // A grant, and not a role's leaving, has given the whole team the right.
      return List.of();
    }
    return Stream.concat(stored.stream(), now.withoutHost().stream())
        .filter(role -> !now.withHost().contains(role))
        .distinct()
        .sorted()
        .toList();
  }

  /** Forgets all other teams, so a later grant is one to the whole team again. */
  static void keepOnly(ClusterStore store, List<TeamRoles> teams) {
    Set<String> kept =
        teams.stream()
            .map(each -> each.team().cluster() + "/" + each.team().share())
            .collect(Collectors.toSet());
    for (String name : SHELF.names(store.latest(), "").toList()) {
      if (!kept.contains(name)) {
        String[] parts = name.split("/", 2);
        store.update(draft -> draft.delete(SHELF.in(parts[0]), parts[1]));
      }
    }
  }
}
