package dev.ordinal.manager.audit;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.ordinal.client.JournalRecord;
import dev.ordinal.manager.audit.Ledger.TaskChange;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Replays the journal from its beginning and returns the rules that each transaction breaks. */
public final class ClusterAudit {
  private static final long PERCENT = 100;

  private final Ledger ledger = new Ledger();
  private final SharingAudit sharing = new SharingAudit(ledger);
  private final Promises promises;

  /** Which tasks, by ARN, hold each seat: something that only one task at a time may have. */
  private final SortedMap<String, SortedSet<String>> seats = new TreeMap<>();

  public ClusterAudit(Promises promises) {
    this.promises = promises;
  }

  /**
   * Applies the next transaction and returns the rules that it breaks.
   *
   * @param record at least its changes under {@code ecs/}
   */
  public List<RuleViolation> after(JournalRecord record) {
    Ledger.Touched touched = ledger.apply(record.changes());
    Findings found = new Findings(record.order().value());
    touched.machines().forEach(name -> ledger.machine(name).check(found));
    if (!ledger.counters().equals(ledger.counted())) {
      found.add(
          RuleViolation.Kind.COUNT,
          "counters say %s, there are %s",
          ledger.counters(),
          ledger.counted());
    }
    touched.tasks().forEach(change -> checkLife(change, found));
    checkStarts(touched.tasks().stream().filter(TaskChange::isStart).toList(), found);
    checkSeats(touched.tasks(), found);
    sharing.check(record.changes(), touched.tasks(), found);
    return found.all();
  }

  private static void checkLife(TaskChange change, Findings found) {
    Task before = change.before();
    Task after = change.after();
    if (before == null || before.equals(after)) {
      return;
    }
    boolean isOver = before.progress().isStopped();
    boolean goesOn =
        after != null
            && after.progress().lastStatus().compareTo(before.progress().lastStatus()) >= 0
            && after.progress().desiredStatus().compareTo(before.progress().desiredStatus()) >= 0
            && after.containerInstanceArn().equals(before.containerInstanceArn());
    if (!goesOn && !(isOver && after == null)) {
      found.add(RuleViolation.Kind.LIFE, "%s became %s", before, String.valueOf(after));
    }
  }

  private void checkStarts(List<TaskChange> starts, Findings found) {
    for (TaskChange start : starts) {
      Task task = Objects.requireNonNull(start.after());
      String place = Ledger.placeOf(start.cluster(), task);
      ledger.machine(place).checkStart(task.id(), found);
      if (!ledger.machine(place).takesTasks()) {
        found.add(
            RuleViolation.Kind.PLACE,
            "%s was started on %s, which takes none",
            task.taskArn(),
            place);
      }
      int existing =
          ledger.toRun(start.cluster(), task)
              + (promises.countsStoppingTasks() ? ledger.stopping(start.cluster(), task) : 0);
      ledger
          .service(start.cluster(), task)
          .ifPresent(service -> checkLimit(service, existing, found));
    }
    starts.stream()
        .map(start -> Objects.requireNonNull(start.after()))
        .collect(groupingBy(Task::group, TreeMap::new, toList()))
        .forEach((group, tasks) -> {
          int together = promises.together(tasks.getFirst());
          if (together > 0 && tasks.size() != together) {
            found.add(
                RuleViolation.Kind.PARTED, "%s of %s tasks of %s", tasks.size(), together, group);
          }
        });
  }

  /** After scaling in, there may be too many tasks for a while, but none may be started. */
  private static void checkLimit(Service service, int existing, Findings found) {
    long percent = Objects.requireNonNull(service.deploymentConfiguration().maximumPercent());
    long most = service.desiredCount() * percent / PERCENT;
    if (!service.isDaemon() && existing > most) {
      found.add(
          RuleViolation.Kind.LIMIT,
          "%s has %s tasks, and may have %s",
          service.serviceName(),
          existing,
          most);
    }
  }

  private void checkSeats(List<TaskChange> changes, Findings found) {
    SortedSet<String> changed = new TreeSet<>();
    for (TaskChange change : changes) {
      Task before = change.before();
      Task after = change.after();
      if (before != null) {
        seat(before).ifPresent(seat -> owners(seat).remove(before.taskArn()));
      }
      if (after != null) {
        seat(after)
            .ifPresent(seat -> {
              owners(seat).add(after.taskArn());
              changed.add(seat);
            });
      }
    }
    for (String seat : changed) {
      if (owners(seat).size() > 1) {
        found.add(RuleViolation.Kind.TWICE, "%s have %s", owners(seat), seat);
      }
    }
  }

  private Optional<String> seat(Task task) {
    return task.progress().isStopped() ? Optional.empty() : promises.seat(task);
  }

  private SortedSet<String> owners(String seat) {
    return seats.computeIfAbsent(seat, _ -> new TreeSet<>());
  }
}
