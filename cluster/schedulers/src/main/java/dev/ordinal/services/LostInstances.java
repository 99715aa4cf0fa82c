package dev.ordinal.services;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import dev.ordinal.manager.attempt.Absences;
import dev.ordinal.manager.catalog.InstanceRoster;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.network.DeploymentFeatures;
import dev.ordinal.services.plan.Health;
import dev.ordinal.services.plan.Homes;
import dev.ordinal.services.plan.Situation;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds instances whose agent has been disconnected for so long that their tasks must be replaced.
 * If no agent of a cluster is connected, its managers are down: the tasks continue, and nobody
 * could replace them. An impaired instance is lost even then.
 */
final class LostInstances {
  /** Agents reconnect several times a day, within seconds. */
  private static final long PATIENCE_MILLIS = 60_000;

  /** By cluster. */
  private final Map<String, Absences> absences = new HashMap<>();

  /** The last result for each cluster. All its services ask for it. */
  private final Map<String, Known> known = new HashMap<>();

  /** A result that holds while the same instances are unavailable, and no further one is lost. */
  private record Known(
      InstanceRoster roster,
      SortedSet<String> givenUp,
      SortedSet<String> lost,
      long throughMillis) {
    boolean holds(InstanceRoster other, long now) {
      return now <= throughMillis
          && roster.instances().size() == other.instances().size()
          && roster.unavailable().equals(other.unavailable());
    }
  }

  /** Returns the situation of {@code cluster}. It reads only the unavailable instances. */
  Situation situation(String cluster, InstanceRoster roster, Health health) {
    long now = health.now().millis();
    Known last = known.get(cluster);
    Known result =
        last != null && last.holds(roster, now)
            ? new Known(roster, last.givenUp(), last.lost(), last.throughMillis())
            : look(cluster, roster, now);
    known.put(cluster, result);
    return new Situation(
        roster.instances(),
        result.givenUp(),
        result.lost(),
        id -> isImpaired(roster, id),
        health,
        new TreeSet<>(),
        _ -> false,
        false,
        DeploymentFeatures.NONE,
        Homes.NONE);
  }

  private static boolean isImpaired(InstanceRoster roster, String id) {
    InstanceState state = roster.unavailable().get(id);
    return state != null && state.instance().impairment() != null;
  }

  private Known look(String cluster, InstanceRoster roster, long now) {
    boolean isManaged = roster.hasAgents();
    Absences absent = absences.computeIfAbsent(cluster, _ -> new Absences());
    absent.observe(
        Maps.filterValues(
                roster.unavailable(),
                state -> !state.agentConnected() && (isManaged || isImpaired(roster, state.id())))
            .keySet(),
        now);
    SortedSet<String> givenUp = new TreeSet<>();
    SortedSet<String> lost = new TreeSet<>();
    for (InstanceState state : roster.unavailable().values()) {
      boolean isLost = absent.isLost(state.id(), PATIENCE_MILLIS, now);
      if (isLost) {
        lost.add(state.id());
      }
      if (isLost || state.instance().status() != ContainerInstance.Status.ACTIVE) {
        givenUp.add(state.id());
      }
    }
    return new Known(
        roster,
        ImmutableSortedSet.copyOfSorted(givenUp),
        ImmutableSortedSet.copyOfSorted(lost),
        absent.nextLossMillis(PATIENCE_MILLIS, now));
  }
}
