package dev.ordinal.manager;

import com.google.common.base.Preconditions;
import com.google.common.base.Strings;
import com.google.common.collect.Sets;
import com.google.common.primitives.Booleans;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.access.SharedVolume;
import dev.ordinal.manager.access.Team;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.VolumeHomes;
import dev.ordinal.manager.catalog.VolumeRows;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.placement.VolumeHome;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster volume}. */
@Command(
    name = "volume",
    sortOptions = false,
    description =
        "Shows the local volumes and the services that they hold, gives their data up,"
            + " or hands one over to a team.")
final class VolumeVerb extends ShowOrChangeVerb {
  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "Its name in task definitions, or its path. Default: show all.")
  private @Nullable String name;

  @Option(
      names = "--release",
      paramLabel = "SERVICE",
      description =
          "Give up its data on an instance, so that its task starts elsewhere without that data."
              + " No file is deleted.")
  private @Nullable String released;

  @Option(
      names = "--instance",
      paramLabel = "ID",
      description = "With --release: the instance, if the service has data on several.")
  private @Nullable String instance;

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

  private record Line(
      String name,
      Set<String> users,
      Set<String> teams,
      @Nullable String owner,
      List<Holder> holds) {}

  private record Holder(String service, String instance) {}

  @Override
  boolean changes() {
    return team != null || removes || released != null;
  }

  @Override
  int run(ClusterStore store, String cluster) {
    String named = name;
    String service = released;
    if (service != null) {
      release(store, cluster, service);
      return 0;
    }
    Preconditions.checkArgument(instance == null, "--instance needs --release");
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
    print(lines(store.latest(), cluster));
    return 0;
  }

  private void release(ClusterStore store, String cluster, String service) {
    Preconditions.checkArgument(
        name == null && team == null && !removes && !isOwn && !isForced,
        "--release takes the name of a service, and goes only with --instance");
    Preconditions.checkArgument(
        service.matches("[\\w-]{1,255}"),
        "a service's name has letters, digits and _-, not '%s'",
        service);
    String id = Strings.nullToEmpty(instance).replaceFirst(".*/", "");
    VolumeHome home = store.change(draft -> VolumeHomes.release(draft, cluster, service, id));
    if (json.isOn()) {
      print(lines(store.latest(), cluster));
    } else {
      out()
          .println(
              Printable.line(
                  "%s no longer waits for %s on %s; no file was deleted"
                      .formatted(service, home.data(), home.place())));
    }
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

  private List<Line> lines(Catalog seen, String cluster) {
    SortedMap<String, SharedVolume> volumes = new TreeMap<>();
    seen.all(VolumeRows.SHELF.in(cluster)).forEach(each -> volumes.put(each.name(), each));
    SortedMap<String, List<Holder>> holders = new TreeMap<>();
    for (VolumeHome home : VolumeHomes.all(seen, cluster)) {
      for (String volume : home.volumes()) {
        holders
            .computeIfAbsent(volume, _ -> new ArrayList<>())
            .add(new Holder(home.service(), home.instance()));
      }
    }
    String named = name;
    return (named == null ? Sets.union(volumes.keySet(), holders.keySet()) : Set.of(named))
        .stream()
            .sorted()
            .map(each -> volumes.getOrDefault(each, SharedVolume.unused(each)))
            .map(each ->
                new Line(
                    each.name(),
                    each.users(),
                    each.teams(),
                    each.owner(),
                    holders.getOrDefault(each.name(), List.of())))
            .toList();
  }

  private void print(List<Line> volumes) {
    if (json.isOn()) {
      volumes.forEach(json::print);
      return;
    }
    Table table = new Table("volume", "owner", "used by", "teams with their own", "holds");
    for (Line each : volumes) {
      List<String> held =
          each.holds().stream()
              .map(one -> one.service() + " on " + Phrases.shortId(one.instance()))
              .toList();
      table.row(
          Printable.line(each.name()),
          Objects.toString(each.owner(), "-"),
          listed(each.users()),
          listed(each.teams()),
          held.isEmpty() ? "-" : Phrases.some(held));
    }
    out().println(table.text().stripTrailing());
  }

  private static String listed(Set<String> names) {
    return names.isEmpty() ? "-" : String.join(", ", names);
  }
}
