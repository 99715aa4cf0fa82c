package dev.ordinal.manager.inspect;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.catalog.WaitRecords;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.Waiting;
import java.util.List;
import java.util.Optional;

/**
 * Diagnoses jobs, daemons of Blox and the queues of schedulers, which may have no task to look at.
 */
record WaitingItems(Catalog catalog, String cluster, Moment now) {
  /** Empty if the name means none of them, or a job that does not wait. */
  Optional<Diagnosis> diagnose(String text) {
    String name = text.substring(text.indexOf(':') + 1);
    if (!name.matches("[\\w.-]{1,255}")) {
      return Optional.empty();
    }
    return switch (text.substring(0, text.length() - name.length())) {
      case "" -> catalog.service(cluster, name).isPresent() ? Optional.empty() : job(name);
      case "job:" -> job(name);
      case "provider:" -> Optional.of(new PoolFindings(catalog, cluster).diagnose(name, now));
      case "daemon:" ->
          daemon(name).map(found -> withPause(Entitlement.OF_DAEMON.scheduler(), found));
      case "scheduler:" ->
          Optional.of(
              withPause(
                  name,
                  name.equals(Entitlement.RUN_TASK)
                      ? new UnplacedTasks(catalog, cluster, now).diagnoseQueue()
                      : JobWaits.PROVIDER
                          .flatMap(jobs -> jobs.diagnoseQueue(catalog, cluster, name))
                          .orElseGet(() -> wishes(name))));
      default -> Optional.empty();
    };
  }

  /** A paused scheduler records no reasons, so this puts the pause before what was found. */
  Diagnosis withPause(String scheduler, Diagnosis found) {
    Diagnosis pause = Diagnosis.of(new WaitReason.Paused(scheduler));
    if (!Sharing.policy(catalog, cluster).isPaused(scheduler)
        || found.sentences().containsAll(pause.sentences())) {
      return found;
    }
    return found.cause().isProblem() ? pause.and(found) : pause;
  }

  private Optional<Diagnosis> job(String name) {
    return JobWaits.PROVIDER
        .flatMap(jobs -> jobs.diagnose(catalog, cluster, name, now))
        .map(found -> withPause(Entitlement.OF_JOB.scheduler(), found));
  }

  private Optional<Diagnosis> daemon(String name) {
    int tasks = catalog.liveTaskCount(cluster, "daemon:" + name);
    return WaitRecords.find(catalog, cluster, Waiting.Kind.DAEMON, name)
        .map(found ->
            new ReservationFindings(catalog, cluster).diagnose("daemon:" + name, found.reason()))
        .or(() ->
            Optional.of(Diagnosis.of(Diagnosis.Cause.OK, "No task waits.")).filter(_ -> tasks > 0))
        .map(found ->
            found.after("Daemon %s has %s.".formatted(name, Phrases.count(tasks, "task"))));
  }

  private Diagnosis wishes(String scheduler) {
    if (catalog.schedulers().stream().noneMatch(each -> each.scheduler().equals(scheduler))) {
      return Diagnosis.of(
          Diagnosis.Cause.NO_SCHEDULER, "No scheduler named %s is running.".formatted(scheduler));
    }
    List<Waiting> wishes = WaitRecords.of(catalog, cluster, Waiting.Kind.WISH, scheduler);
    Diagnosis all =
        wishes.stream()
            .map(each ->
                new ReservationFindings(catalog, cluster)
                    .diagnose("scheduler:" + each.name(), each.reason())
                    .after("Wish %s waits.".formatted(each.name())))
            .reduce(Diagnosis::and)
            .orElse(Diagnosis.of(Diagnosis.Cause.OK, "No wish of %s waits.".formatted(scheduler)));
    return wishes.size() < WaitRecords.SET_MAX
        ? all
        : all.after("Only the first %d waiting wishes are recorded.".formatted(wishes.size()));
  }
}
