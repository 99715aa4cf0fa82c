package dev.ordinal.services.plan;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.VolumeHome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Where the missing tasks of one deployment may start. Each home gets back as many tasks as it had.
 * Only the tasks by which the service has grown may go anywhere.
 */
final class Vacancies {
  private final String deployment;
  private final SortedSet<String> volumes;
  private final Homes homes;
  private final List<VolumeHome> bound;

  /** The IDs of the homes, once for each task that they lack. */
  private final List<String> vacant = new ArrayList<>();

  private final int anywhere;
  private final boolean isFirst;

  /**
   * @param staying the tasks that need no successor
   */
  Vacancies(Service service, String deployment, Homes homes, List<Task> staying) {
    this.deployment = deployment;
    this.homes = homes;
    this.volumes =
        service.deployments().stream()
            .filter(each -> each.id().equals(deployment))
            .findFirst()
            .map(each -> homes.volumes().apply(each.taskDefinition()))
            .orElseGet(TreeSet::new);
    this.bound = homes.having(volumes);
    this.isFirst = bound.isEmpty() && staying.isEmpty() && !volumes.isEmpty();
    this.anywhere = bound.isEmpty() ? Integer.MAX_VALUE : assign(service.desiredCount(), staying);
  }

  /** Lists the vacancies, and returns how many tasks are left for new homes. */
  private int assign(int wanted, List<Task> staying) {
    Multiset<String> present = HashMultiset.create(Lists.transform(staying, Task::instanceId));
    List<String> idle = new ArrayList<>();
    for (VolumeHome home : bound) {
      int there = present.count(home.instance());
      vacant.addAll(Collections.nCopies(Math.max(0, home.tasks() - there), home.instance()));
      int unused = Math.clamp(home.tasks() + home.idle() - there, 0, home.idle());
      idle.addAll(Collections.nCopies(unused, home.instance()));
    }
    int growth = Math.max(0, wanted - staying.size() - vacant.size());
    idle.stream().limit(growth).forEach(vacant::add);
    return Math.max(0, growth - idle.size());
  }

  boolean allow(String instance) {
    return anywhere > 0 || vacant.contains(instance);
  }

  /**
   * Returns the starts of up to so many tasks. A home gets one at a time.
   *
   * @param fits whether the instance with an ID can take a task now
   * @param isTaken whether it has another task of the service, which may then run on undisturbed
   */
  List<Starts> starts(int count, Predicate<String> fits, Predicate<String> isTaken) {
    List<String> places =
        isFirst
            ? homes.sharing().apply(volumes).stream()
                .map(VolumeHome::instance)
                .filter(fits)
                .distinct()
                .toList()
            : vacant;
    int ready = Math.toIntExact(places.stream().filter(fits).count());
    int fresh = Math.clamp(count - ready, 0, anywhere);
    List<String> chosen =
        places.stream()
            .sorted(
                Comparator.comparing((String id) -> !fits.test(id)).thenComparing(isTaken::test))
            .limit(count - fresh)
            .distinct()
            .toList();
    // These come first, so that their IDs do not depend on which homes are filled already.
    List<Starts> starts = new ArrayList<>();
    if (fresh > 0) {
      starts.add(new Starts.Anywhere(deployment, fresh));
    }
    if (!chosen.isEmpty()) {
      starts.add(new Starts.OneOnEach(deployment, chosen));
    }
    return starts;
  }

  /** Returns the homes that are away, if so many tasks cannot start without them. */
  List<VolumeHome> awaited(int lacking, Predicate<String> isAway) {
    long others = vacant.stream().filter(isAway.negate()).count() + anywhere;
    return others >= lacking
        ? List.of()
        : bound.stream()
            .filter(home -> vacant.contains(home.instance()) && isAway.test(home.instance()))
            .toList();
  }
}
