package dev.ordinal.manager.access;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.EcsException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Who has used the shared Docker volumes of one name. Machines have a common volume of that name,
 * and one for each team.
 *
 * @param users the shares and families that have used the common one
 * @param teams those that have used their own
 * @param owner the team that gets the common one in place of its own; null: none does
 */
@Internal
public record SharedVolume(
    String name, SortedSet<String> users, SortedSet<String> teams, @Nullable String owner) {
  static final String FAMILY = "family:";

  /** Further users and teams are not recorded. */
  private static final int USERS_MAX = 200;

  public SharedVolume {
    users = ImmutableSortedSet.copyOf(users);
    teams = ImmutableSortedSet.copyOf(teams);
  }

  public static SharedVolume unused(String name) {
    return new SharedVolume(name, new TreeSet<>(), new TreeSet<>(), null);
  }

  /** Returns the name on a machine of the volume that a team gets. */
  public String nameFor(String team) {
    return team.equals(owner) ? name : "team." + team + "." + name;
  }

  private String nameFor(VolumeUse use) {
    return use.isOfTeam() ? nameFor(use.share()) : name;
  }

  public SharedVolume usedBy(VolumeUse use) {
    return nameFor(use).equals(name)
        ? new SharedVolume(name, plus(users, use.user()), teams, owner)
        : new SharedVolume(name, users, plus(teams, use.share()), owner);
  }

  private static SortedSet<String> plus(SortedSet<String> some, String more) {
    return some.size() >= USERS_MAX
        ? some
        : ImmutableSortedSet.copyOf(Iterables.concat(some, List.of(more)));
  }

  /** Returns it after the decision that a team uses its own volume. */
  public SharedVolume withOwnOf(String team) {
    return new SharedVolume(name, users, plus(teams, team), team.equals(owner) ? null : owner);
  }

  public SharedVolume handedTo(String team) {
    return new SharedVolume(name, users, Sets.filter(teams, each -> !each.equals(team)), team);
  }

  /**
   * Throws {@link EcsException} if new work would miss the data of its share.
   *
   * @param replaced the earlier forms of a service or schedule, the newest first
   */
  public void check(VolumeUse use, List<VolumeUse> replaced) {
    String wanted = nameFor(use);
    String former =
        replaced.stream()
            .filter(each -> each.volumes().contains(name))
            .findFirst()
            .map(this::nameFor)
            .or(() -> otherWithData(use))
            .orElse(wanted);
    if (former.equals(wanted)) {
      return;
    }
    throw EcsException.client(
        "The data is in the shared volume %s, but this work would get %s. %s For an empty volume,"
            + " choose another name.",
        former,
        wanted,
        former.equals(name)
            ? "An administrator can hand it over: 'ordinal cluster volume %s --team %s'."
                    .formatted(name, use.share())
                + " With --own, the team's new work gets the other."
            : "Use a profile of that team, or call the volume %s.".formatted(former));
  }

  /** Returns the volume that the same people have used, if they have not used the wanted one. */
  private Optional<String> otherWithData(VolumeUse use) {
    if (use.isOfTeam()) {
      return Optional.of(name)
          .filter(_ ->
              !teams.contains(use.share())
                  && users.stream().anyMatch(user -> belongsTo(user, use.share())));
    }
    return teams.stream()
        .filter(team ->
            belongsTo(use.user(), team) && users.stream().noneMatch(user -> belongsTo(user, team)))
        .findFirst()
        .map(this::nameFor);
  }

  private static boolean belongsTo(String user, String team) {
    return user.equals(team) || (user + "-").startsWith(FAMILY + team + "-");
  }
}
