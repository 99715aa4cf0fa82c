package dev.ordinal.cli.demo;

import dev.ordinal.client.OrderId;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.Qos;
import dev.ordinal.demo.run.SchedulerListener;
import dev.ordinal.terminal.Table;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Counts what becomes of the tasks of each class. The threads of all schedulers may call it. */
final class QosTally implements SchedulerListener {
  private final Set<PendingTask> placed = ConcurrentHashMap.newKeySet();
  private final Set<PendingTask> preempted = ConcurrentHashMap.newKeySet();

  /** One class. Its components are fields of {@code --json}. */
  record Line(String qos, int precedence, long running, long preempted, long waiting) {}

  @Override
  public void onPlaced(Placement placement, OrderId order) {
    placed.add(placement.task());
  }

  @Override
  public void onPreempted(PendingTask victim) {
    preempted.add(victim);
  }

  Set<PendingTask> preempted() {
    return preempted;
  }

  /** The classes that have tasks, the highest first. */
  List<Line> lines(List<PendingTask> all) {
    return List.of(Qos.values()).reversed().stream()
        .filter(qos -> count(all, qos) > 0)
        .map(qos ->
            new Line(
                qos.label(),
                qos.precedence(),
                count(placed, qos) - count(preempted, qos),
                count(preempted, qos),
                count(all, qos) - count(placed, qos)))
        .toList();
  }

  private static long count(Collection<PendingTask> tasks, Qos qos) {
    return tasks.stream().filter(task -> task.qos() == qos).count();
  }

  static String text(List<Line> lines) {
    Table table = new Table("QOS", "PRECEDENCE", "RUNNING", "PREEMPTED", "WAITING");
    lines.forEach(
        each -> table.row(each.qos, each.precedence, each.running, each.preempted, each.waiting));
    return "%n%n%s%nNo task waits where stopping lower classes would make room."
        .formatted(table.text());
  }
}
