package dev.ordinal.manager.audit;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Table;
import com.google.common.collect.TreeBasedTable;
import dev.ordinal.client.Change;
import dev.ordinal.manager.audit.Ledger.TaskChange;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks each launch against reservations and ceilings: the invariants W1 to W3. It adds up the use
 * of shares itself.
 */
final class SharingAudit {
  private final Ledger ledger;

  /** By cluster. */
  private final SortedMap<String, SharingPolicy> policies = new TreeMap<>();

  /** By the keys of their rows. */
  private final SortedMap<String, Reservation> reservations = new TreeMap<>();

  /** The same by {@code CLUSTER/INSTANCE}. */
  private final ListMultimap<String, Reservation> reserved =
      MultimapBuilder.treeKeys().arrayListValues().build();

  /** By {@code CLUSTER/SHARE}. */
  private final SortedMap<String, Resources> used = new TreeMap<>();

  /** Holds the live tasks with time limits, by {@code CLUSTER/INSTANCE} and ID. */
  private final Table<String, String, Task> limited = TreeBasedTable.create();

  SharingAudit(Ledger ledger) {
    this.ledger = ledger;
  }

  /** Checks a transaction that the ledger has applied. */
  void check(List<Change> changes, List<TaskChange> tasks, Findings found) {
    List<Reservation> deleted = new ArrayList<>();
    for (Change change : changes) {
      List<String> key = List.of(change.key().text().split("/", -1));
      switch (key.get(1)) {
        case "sharing" ->
            policies.compute(
                key.get(2), (_, _) -> ledger.read(change.content(), SharingPolicy.class));
        case "reservations" -> reserve(key.get(2), change).ifPresent(deleted::add);
        default -> {} // The ledger has the other rows.
      }
    }
    for (TaskChange change : tasks) {
      count(change.cluster(), change.before(), -1);
      count(change.cluster(), change.after(), 1);
    }
    for (TaskChange change : tasks) {
      Task task = change.after();
      Demand demand = change.isStart() && task != null ? ledger.demand(task) : null;
      if (task != null && demand != null) {
        List<Reservation> own =
            deleted.stream()
                .filter(each ->
                    each.entitlement().equals(task.entitlement())
                        && each.instances().contains(task.instanceId()))
                .toList();
        String place = Ledger.placeOf(change.cluster(), task);
        checkReserved(place, task, demand, own, found);
        checkVictims(place, task, own, found);
        checkCeiling(change.cluster(), task, demand, found);
      }
    }
  }

  /** Returns the reservation that the change deletes. */
  private Optional<Reservation> reserve(String cluster, Change change) {
    Reservation before = reservations.remove(change.key().text());
    if (before != null) {
      before.instances().forEach(id -> reserved.remove(cluster + "/" + id, before));
    }
    Reservation after = ledger.read(change.content(), Reservation.class);
    if (after == null) {
      return Optional.ofNullable(before);
    }
    reservations.put(change.key().text(), after);
    after.instances().forEach(id -> reserved.put(cluster + "/" + id, after));
    return Optional.empty();
  }

  private void count(String cluster, @Nullable Task task, int more) {
    Demand demand = task == null ? null : ledger.demand(task);
    if (task != null && demand != null) {
      used.merge(
          cluster + "/" + task.entitlement().share(), demand.amount().times(more), Resources::plus);
      if (task.limits().runSeconds() != null) {
        String place = Ledger.placeOf(cluster, task);
        Task _ = more > 0 ? limited.put(place, task.id(), task) : limited.remove(place, task.id());
      }
    }
  }

  /** Capacity that a task has kept, or freed by preemption, is not owed to those that only wait. */
  private void checkReserved(
      String place, Task task, Demand demand, List<Reservation> own, Findings found) {
    boolean hasOwnRoom = own.stream().anyMatch(each -> !each.waits());
    List<Reservation> higher =
        reserved.get(place).stream()
            .filter(each ->
                each.entitlement().outranks(task.entitlement()) && !(hasOwnRoom && each.waits()))
            .filter(each -> !endsBefore(task, each))
            .toList();
    List<Slot> slots =
        higher.stream().flatMap(each -> each.slotsOn(task.instanceId()).stream()).toList();
    if (!slots.isEmpty() && !ledger.machine(place).leaves(slots, demand, coming(place, higher))) {
      found.add(
          RuleViolation.Kind.RESERVED,
          "task %s of %s took capacity on %s that is reserved for %s",
          task.id(),
          task.group(),
          place,
          higher.stream().map(Reservation::owner).toList());
    }
  }

  private static boolean endsBefore(Task task, Reservation reservation) {
    Long seconds = task.limits().runSeconds();
    return seconds != null
        && reservation.startsAfter(
            task.createdAt().millis() + Duration.ofSeconds(seconds).toMillis());
  }

  /** Returns what time limits will free before any of these reservations starts. */
  private Resources coming(String place, List<Reservation> waiting) {
    return limited.row(place).values().stream()
        .filter(task -> waiting.stream().allMatch(each -> endsBefore(task, each)))
        .flatMap(task -> Stream.ofNullable(ledger.demand(task)))
        .map(Demand::amount)
        .reduce(Resources.NONE, Resources::plus);
  }

  private void checkVictims(String place, Task task, List<Reservation> own, Findings found) {
    own.stream()
        .flatMap(each -> each.victims().stream())
        .map(Reservation.Victim::task)
        .filter(ledger.machine(place)::has)
        .forEach(victim ->
            found.add(
                RuleViolation.Kind.SUCCESSOR,
                "task %s was started on %s before its victim %s had stopped",
                task.id(),
                place,
                victim));
  }

  private void checkCeiling(String cluster, Task task, Demand demand, Findings found) {
    String share = task.entitlement().share();
    Resources ceiling =
        policies.getOrDefault(cluster, SharingPolicy.DEFAULT).quota(share).ceiling();
    Resources now = used.getOrDefault(cluster + "/" + share, Resources.NONE);
    for (Resources.Kind kind : Resources.Kind.values()) {
      if (demand.amount().get(kind) > 0 && now.get(kind) > ceiling.get(kind)) {
        found.add(
            RuleViolation.Kind.CEILING,
            "with task %s, the share %s uses %s; its ceiling is %s",
            task.id(),
            share,
            kind.withUnit(now.get(kind)),
            kind.withUnit(ceiling.get(kind)));
      }
    }
  }
}
