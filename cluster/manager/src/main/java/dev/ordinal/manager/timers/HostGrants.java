package dev.ordinal.manager.timers;

import dev.ordinal.batch.JobHostRight;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.manager.access.Team;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.GrantedRights;
import dev.ordinal.manager.catalog.GrantedRights.TeamRoles;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a team's work use instances that cannot enforce its limits, once the team has the right to
 * use the host. Work does not record its author, so the whole team must have that right. Work that
 * has a task already stays as it is.
 */
public record HostGrants(ClusterStore store, Supplier<List<AccessRule>> rules) implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(HostGrants.class);

  @Override
  public void run() {
    Catalog seen = store.latest();
    List<TeamRoles> teams = GrantedRights.teamsThatUseHost(rules.get());
    RolesWithoutHost.keepOnly(store, teams);
    for (TeamRoles roles : teams) {
      Team team = roles.team();
      if (RolesWithoutHost.record(store, roles).isEmpty() && needsHost(seen, team)) {
        JobHostRight right = new JobHostRight(team.cluster(), team.share());
        change(team, "jobs", right.lackedBy(seen), right::extendTo);
        extendToServices(seen, team);
        extendToWaitingTasks(seen, team);
      }
    }
  }

  private static boolean needsHost(Catalog seen, Team team) {
    return seen.instanceStates(team.cluster()).stream()
        .anyMatch(each ->
            !each.instance().has(Capabilities.TASK_LIMITS)
                || !Capabilities.runsContainers(each.instance()));
  }

  private void extendToServices(Catalog seen, Team team) {
    change(
        team,
        "services",
        seen.services(team.cluster())
            .filter(each -> each.isActive() && (each.isDaemon() || each.desiredCount() > 0))
            .filter(each -> seen.liveTaskCount(team.cluster(), each.group()) == 0)
            .filter(each -> extended(ServiceRecords.tags(seen, each), team).isPresent())
            .map(each -> ResourceName.ofService(team.cluster(), each.serviceName()))
            .toList(),
        (draft, name) ->
            extended(draft.tags(name), team).ifPresent(tags -> draft.setTags(name, tags)));
  }

  private void extendToWaitingTasks(Catalog seen, Team team) {
    change(
        team,
        "tasks",
        UnplacedRows.waiting(seen, team.cluster()).stream()
            .filter(each -> extended(each.tags(), team).isPresent())
            .map(each -> each.task().id())
            .toList(),
        (draft, id) ->
            UnplacedRows.waiting(draft, team.cluster(), id)
                .flatMap(row -> extended(row.tags(), team).map(row::withTags))
                .ifPresent(row -> UnplacedRows.put(draft, row)));
  }

  /** Empty unless these are the tags of the team's work, and lack the right. */
  private static Optional<List<Tag>> extended(List<Tag> tags, Team team) {
    return Confinement.in(tags)
        .filter(each -> each.bars(team.share()))
        .map(each -> each.withHost().addTo(tags));
  }

  private <T> void change(Team team, String kind, List<T> items, BiConsumer<Draft, T> change) {
    for (int done = 0; done < items.size(); ) {
      List<T> rest = items.subList(done, items.size());
      done += store.change(draft -> draft.changeSome(rest, change));
    }
    if (!items.isEmpty()) {
      LOG.info("{} waiting {} of the team {} may now use the host", items.size(), kind, team);
    }
  }
}
