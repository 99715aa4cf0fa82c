package dev.ordinal.manager.access;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Precedence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Collects the access rules of a store, and finds the rights that void the limits of a team. */
@Internal
public final class VoidingRights {
  private static final String EVERYBODY = "*";

  /** The store's own keys, on which no manager checks anything. */
  private static final List<String> ROWS = List.of("ecs/", "ecs-secrets/", "ecs-nodes/");

  private static final String SUBMITTED = "ecs/submitted";

  private final List<Grant> grants = new ArrayList<>();
  private final SetMultimap<String, String> members = LinkedHashMultimap.create();

  private record Grant(String role, String right, String prefix) {
    boolean gives(ClusterRight wanted, String name) {
      return wanted.path(name).startsWith(prefix)
          && right.matches(wanted.needsWrite() ? "admin|write" : "admin|write|allocate|read");
    }

    boolean letsSubmit() {
      return prefix.startsWith(SUBMITTED) && right.matches("admin|write");
    }

    String option() {
      return "--%s %s".formatted(right, quoted(prefix));
    }
  }

  /** Adds a grant of the store, whose {@code right} is read, write, subscribe or admin. */
  public void addGrant(String role, String right, String prefix) {
    grants.add(new Grant(role, right.toLowerCase(Locale.ROOT), prefix));
  }

  /** Whether {@code prefix} lies among the keys that the cluster manager interprets. */
  public static boolean isOfClusters(String prefix) {
    return !prefix.startsWith("ecs/user/") && ROWS.stream().anyMatch(prefix::startsWith);
  }

  public void addMember(String role, String identity) {
    members.put(role, identity);
  }

  /** Returns the warnings about all members of a role, if it makes them a team. */
  public List<String> ofRole(String role) {
    return members.get(role).stream().flatMap(identity -> of(role, identity).stream()).toList();
  }

  /** Returns a warning for each such right of one member, with the command that revokes it. */
  public List<String> of(String role, String identity) {
    List<String> warnings = new ArrayList<>();
    for (Team team : teams(role)) {
      for (Grant grant : grants) {
        if (holds(members.get(grant.role()), identity)) {
          voiding(grant, team)
              .ifPresent(option -> warnings.add(warning(identity, team, grant, option)));
        }
      }
    }
    return warnings;
  }

  /** Whether adding these rules to others can change the {@link #submittingTeams}. */
  public boolean mayLetTeamSubmit() {
    return !members.isEmpty()
        || grants.stream().anyMatch(each -> each.letsSubmit() || !teams(each.role()).isEmpty());
  }

  /** Names the roles of teams, and their members, that have a right to write submitted rows. */
  public List<String> submittingTeams() {
    List<String> found = new ArrayList<>();
    List<String> submitting = grants.stream().filter(Grant::letsSubmit).map(Grant::role).toList();
    if (submitting.isEmpty()) {
      return found;
    }
    Set<String> holders =
        submitting.stream().flatMap(role -> members.get(role).stream()).collect(Collectors.toSet());
    for (String role : grants.stream().map(Grant::role).distinct().toList()) {
      for (Team team : teams(role)) {
        if (submitting.contains(role)) {
          found.add("the team %s".formatted(team.share()));
        }
        members.get(role).stream()
            .filter(each -> each.equals(EVERYBODY) ? !holders.isEmpty() : holds(holders, each))
            .forEach(each -> found.add("%s of the team %s".formatted(each, team.share())));
      }
    }
    return found;
  }

  private static boolean holds(Set<String> holders, String identity) {
    return holders.contains(identity) || holders.contains(EVERYBODY);
  }

  private List<Team> teams(String role) {
    return Team.grantedBy(
        grants.stream().filter(each -> each.role().equals(role)).map(Grant::prefix).toList(),
        List.of());
  }

  /** A member must keep the role that makes it one, and cannot leave a role of everybody. */
  private String warning(String identity, Team team, Grant grant, String option) {
    boolean stays =
        !teams(grant.role()).isEmpty() || members.containsEntry(grant.role(), EVERYBODY);
    return "warning: %s also has %s, which voids limits of the team %s. To end that: "
            .formatted(identity, option, team.share())
        + "ordinal access revoke %s %s --force"
            .formatted(grant.role(), stays ? grant.option() : "--from " + quoted(identity));
  }

  /** Returns the option of {@code access grant} for a grant that voids a limit. */
  private static Optional<String> voiding(Grant grant, Team team) {
    String prefix = grant.prefix();
    if (!prefix.startsWith(ClusterRight.ROOT)) {
      return Optional.of(grant.option())
          .filter(_ ->
              !prefix.startsWith("ecs/user/")
                  && ROWS.stream().anyMatch(rows -> Rights.overlap(rows, prefix)));
    }
    return Stream.of(ClusterRight.values())
        .sorted(Comparator.comparing(right -> !right.needsWrite()))
        .filter(right -> voids(grant, right, team))
        .findFirst()
        .map(right ->
            prefix.startsWith(right.folder())
                ? right.option() + " " + quoted(right.pattern(prefix))
                : grant.option());
  }

  private static boolean voids(Grant grant, ClusterRight right, Team team) {
    return switch (right) {
      case READ_CLUSTER, WRITE_CLUSTER, EXEC, AGENT, USE_HOST -> grant.gives(right, team.cluster());
      // A right on some names is how teams share. One on all names includes every other team's.
      case READ_FAMILY, WRITE_FAMILY, USE_SECRET, USE_ROLE, USE_FILE_SYSTEM, USE_NAMESPACE ->
          grant.gives(right, "");
      case USE_PRECEDENCE ->
          IntStream.rangeClosed(Precedence.SERVICE + 1, Precedence.MAX)
              .anyMatch(level -> grant.gives(right, Integer.toString(level)));
      case USE_SHARE, SCHEDULE, TEAM -> false;
    };
  }

  private static String quoted(String word) {
    return word.matches("[\\w./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
