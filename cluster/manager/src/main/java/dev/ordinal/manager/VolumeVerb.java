package dev.ordinal.manager;

import com.google.common.base.Preconditions;
import com.google.common.primitives.Booleans;
import dev.ordinal.manager.access.SharedVolume;
import dev.ordinal.manager.access.Team;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.VolumeRows;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.terminal.Table;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster volume}. */
@Command(
    name = "volume",
    sortOptions = false,
    description = "Shows who has used the shared Docker volumes, or hands one over to a team.")
final class VolumeVerb extends ShowOrChangeVerb {
  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "Its name in task definitions. Default: show all.")
  private @Nullable String name;

  @Option(
      names = "--team",
      paramLabel = "SHARE",
      description = "New tasks of this team get the common volume in place of their own.")
  private @Nullable String team;

  @Option(
      names = "--own",
      description = "With --team: it gets its own volume, even if its share has used the other.")
  private boolean isOwn;

  @Option(names = "--remove", description = "Forget its users and its owner. No file is deleted.")
  private boolean removes;

  @Option(
      names = "--force",
      description = "Go on if a team gets another volume than it has used, or data of others.")
  private boolean isForced;

  @Mixin private JsonOption json = new JsonOption();

  @Override
  boolean changes() {
    return team != null || removes;
  }

  @Override
  int run(ClusterStore store, String cluster) {
    String named = name;
    Preconditions.checkArgument(
        Booleans.countTrue(team != null, removes) <= (named == null ? 0 : 1),
        "give a name, and one of --team and --remove");
    Preconditions.checkArgument(!isForced || changes(), "--force needs --team or --remove");
    Preconditions.checkArgument(!isOwn || team != null, "--own needs --team");
    if (named != null && changes()) {
      Preconditions.checkArgument(
          named.matches("[\\w.-]{1,255}"),
          "a volume's name has letters, digits and _.-, not '%s'",
          named);
      store.update(draft -> change(draft, cluster, VolumeRows.of(draft, cluster, named)));
    }
    Catalog seen = store.latest();
    print(
        named == null
            ? seen.all(VolumeRows.SHELF.in(cluster))
            : List.of(VolumeRows.of(seen, cluster, named)));
    return 0;
  }

  private void change(Draft draft, String cluster, SharedVolume before) {
    String next = team == null ? null : Team.parse(cluster + "/" + team).share();
    String owner = before.owner();
    if (next != null && isOwn) {
      if (next.equals(owner)) {
        requireForce(next, before);
      }
      draft.put(VolumeRows.SHELF.in(cluster), before.name(), before.withOwnOf(next));
      return;
    } else if (owner != null && !owner.equals(next)) {
      requireForce(owner, before);
    }
    if (next == null) {
      draft.delete(VolumeRows.SHELF.in(cluster), before.name());
      return;
    } else if (before.teams().contains(next)) {
      requireForce(next, before);
    }
    if (!isForced && !next.equals(owner) && !before.users().stream().allMatch(next::equals)) {
      throw EcsException.client(
          "The volume %s has data of %s. If the team %s may have all that, add --force.",
          before.name(), listed(before.users()), next);
    }
    draft.put(VolumeRows.SHELF.in(cluster), before.name(), before.handedTo(next));
  }

  private void requireForce(String loser, SharedVolume volume) {
    if (!isForced) {
      throw EcsException.client(
          "The team %s would no longer get its data in %s. Copy what it needs, and add --force.",
          loser, volume.nameFor(loser));
    }
  }

  private void print(List<SharedVolume> volumes) {
    if (json.isOn()) {
      volumes.forEach(json::print);
      return;
    }
    Table table = new Table("volume", "owner", "used by", "teams with their own");
    volumes.forEach(each ->
        table.row(
            each.name(),
            Objects.toString(each.owner(), "-"),
            listed(each.users()),
            listed(each.teams())));
    out().println(table.text().stripTrailing());
  }

  private static String listed(Set<String> names) {
    return names.isEmpty() ? "-" : String.join(", ", names);
  }
}
