package dev.ordinal.manager.inspect;

import com.google.common.base.Suppliers;
import dev.ordinal.engine.provisioning.RequestQueue;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.LimitRows;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Diagnoses the tasks of {@code RunTask} that have no instance. */
final class UnplacedTasks {
  /** The diagnosis of the queue explains this many tasks. */
  private static final int EXPLAINED_MAX = 3;

  private final Catalog catalog;
  private final String cluster;
  private final Moment now;
  private final Supplier<Map<String, RequestQueue.Wait>> forecast;
  private final ReservationFindings findings;

  UnplacedTasks(Catalog catalog, String cluster, Moment now) {
    this.catalog = catalog;
    this.cluster = cluster;
    this.now = now;
    this.forecast = Suppliers.memoize(() -> new RequestQueue(catalog, cluster).forecast(now));
    this.findings = new ReservationFindings(catalog, cluster);
  }

  Diagnosis diagnose(Task task) {
    if (task.progress().isStopped()) {
      return stopped(task);
    }
    long limitSeconds = LimitRows.of(catalog, cluster).waitSeconds();
    Moment end = new Moment(task.createdAt().millis() + TimeUnit.SECONDS.toMillis(limitSeconds));
    Diagnosis found = waiting(task.id());
    return found.cause().isProblem()
        ? found.and(
            Diagnosis.of(
                found.cause(),
                "It is stopped in %s. 'ordinal cluster limits --wait' sets that time."
                    .formatted(Phrases.between(now, end))))
        : found;
  }

  /** Says how many tasks wait, and why the first ones do. */
  Diagnosis diagnoseQueue() {
    List<String> tasks =
        UnplacedRows.hasWaiting(catalog, cluster)
            ? List.copyOf(forecast.get().keySet())
            : List.of();
    return tasks.stream()
        .limit(EXPLAINED_MAX)
        .map(this::waiting)
        .reduce(Diagnosis::and)
        .map(first ->
            first.after(
                "RunTask has %s waiting for capacity."
                    .formatted(Phrases.count(tasks.size(), "task"))))
        .orElse(Diagnosis.of(Diagnosis.Cause.OK, "No task of RunTask waits."));
  }

  private Diagnosis waiting(String id) {
    String name = "Task " + Phrases.shortId(id);
    RequestQueue.Wait wait = forecast.get().get(id);
    if (wait == null) {
      return Diagnosis.of(Diagnosis.Cause.STARTING, name + " fits, and is about to start.");
    }
    return findings
        .diagnose(
            wait.unit().owner(),
            wait.reason().get(),
            rules -> rules.to(wait.unit().request(catalog)))
        .after("%s has waited for %s.".formatted(name, Phrases.between(wait.unit().since(), now)));
  }

  private Diagnosis stopped(Task task) {
    return Diagnosis.of(
        task.progress().hasEndedByItself() ? Diagnosis.Cause.CANNOT_START : Diagnosis.Cause.STOPPED,
        "Task %s was stopped %s ago, before it had an instance: %s"
            .formatted(
                Phrases.shortId(task.id()),
                Phrases.between(new Moment(task.stoppedMillis()), now),
                task.progress().stoppedReason()));
  }
}
