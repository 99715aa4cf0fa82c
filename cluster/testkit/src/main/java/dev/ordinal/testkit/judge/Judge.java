package dev.ordinal.testkit.judge;

import dev.ordinal.client.Change;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.manager.audit.ClusterAudit;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.loop.EventLoop;
import dev.ordinal.testkit.machine.ContainerEvent;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks every transaction and every event of a container. The first broken rule fails the test.
 */
public final class Judge {

  private final EventLoop loop;
  private final StoredTasks stored;
  private final Evidence evidence;
  private final Timeline timeline;
  private final Optional<ClusterAudit> audit;
  private long order;
  private boolean hasFailed;

  /**
   * Creates a judge, which must see the journal from its beginning.
   *
   * @param audit empty: the built-in rules are not checked
   */
  public Judge(EventLoop loop, String cluster, Optional<ClusterAudit> audit) {
    this.loop = loop;
    this.audit = audit;
    this.stored = new StoredTasks(cluster);
    this.evidence = new Evidence(stored);
    this.timeline = new Timeline(loop::now, cluster);
    loop.onAnnouncement(timeline::addFault);
  }

  /** A task as of the last commit. */
  public Optional<Task> task(String id) {
    return stored.task(id);
  }

  public void committed(JournalRecord whole) {
    List<Change> changes =
        whole.changes().stream().filter(each -> each.key().text().startsWith("ecs/")).toList();
    JournalRecord record = whole.withChanges(changes);
    order = record.order().value();
    timeline.add(record);
    stored.apply(record);
    if (audit.isPresent()) {
      changes.forEach(evidence::apply);
      audit.get().after(record).forEach(found -> fail(found.kind().name(), found.detail(), null));
      changes.forEach(change ->
          stored
              .id(change)
              .flatMap(stored::task)
              .ifPresent(task -> check(rule -> rule.stored(task, evidence))));
    }
  }

  public void observe(ContainerEvent event) {
    timeline.add(event);
    if (audit.isEmpty()) {
      return;
    }
    switch (event.kind()) {
      case STARTED -> {
        evidence.started(event.container());
        check(rule -> rule.started(event.container(), evidence));
      }
      case SIGNALED -> check(rule -> rule.signaled(event.container(), evidence));
      case EXITED -> {}
    }
  }

  /** Notes that the instance with this ID is about to be deregistered by force. */
  public void giveUp(String instance) {
    evidence.giveUp(instance);
  }

  private void check(Function<MachineRule, Optional<String>> verdict) {
    for (MachineRule rule : MachineRule.values()) {
      verdict.apply(rule).ifPresent(detail -> fail(rule.name(), detail, null));
    }
  }

  /** Makes the test's present wait throw the report, unless another rule was broken before. */
  public void fail(String rule, String detail, @Nullable Throwable cause) {
    if (!hasFailed) {
      hasFailed = true;
      loop.fail(report(rule, detail, cause));
    }
  }

  public BrokenRule report(String rule, String detail, @Nullable Throwable cause) {
    String message =
        "seed %s breaks the rule '%s' after %s, at order ID %s:\n%s\nWhat led to it:\n%s"
            .formatted(
                loop.seed(),
                rule,
                timeline.elapsed(loop.now()),
                order,
                detail.strip(),
                timeline.leadingTo(detail));
    return new BrokenRule(rule, message, cause);
  }
}
