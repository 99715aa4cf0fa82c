package dev.ordinal.manager.api;

import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskProtection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The operations on the scale-in protection of tasks. */
record ProtectionCalls(ApiContext site) {
  private static final int UPDATED_MAX = 10;
  private static final int DESCRIBED_MAX = 100;
  private static final int MINUTES_DEFAULT = 120;
  private static final int MINUTES_MAX = 2_880;

  record Asked(
      @Nullable String cluster,
      @Nullable List<String> tasks,
      @Nullable Boolean protectionEnabled,
      @Nullable Integer expiresInMinutes) {}

  record Protected(String taskArn, boolean protectionEnabled, @Nullable Moment expirationDate) {
    private static Protected of(Task task, Optional<TaskProtection> protection) {
      return new Protected(
          task.taskArn(),
          protection.isPresent(),
          protection.map(TaskProtection::expirationDate).orElse(null));
    }
  }

  record Several(List<Protected> protectedTasks, List<Failure> failures) {}

  Several get(Asked asked, ApiRequest request) {
    List<String> wanted = ApiRequest.given(asked.tasks(), "tasks", DESCRIBED_MAX);
    Catalog catalog = site.read(request);
    Found<Task> found = protectable(catalog, asked, wanted);
    return new Several(
        found.map(task ->
            Protected.of(task, catalog.protection(task.clusterName(), task.id(), site.now()))),
        found.failures());
  }

  Several update(Asked asked, ApiRequest request) {
    List<String> wanted = ApiRequest.given(asked.tasks(), "tasks", UPDATED_MAX);
    int minutes = Objects.requireNonNullElse(asked.expiresInMinutes(), MINUTES_DEFAULT);
    if (minutes < 1 || minutes > MINUTES_MAX) {
      throw EcsException.invalid("expiresInMinutes is 1 to %d, not %d.", MINUTES_MAX, minutes);
    }
    Moment end = new Moment(site.now().millis() + Duration.ofMinutes(minutes).toMillis());
    Optional<TaskProtection> protection =
        ApiRequest.given(asked.protectionEnabled(), "protectionEnabled")
            ? Optional.of(new TaskProtection(end))
            : Optional.empty();
    return site.change(draft -> {
      Found<Task> found = protectable(draft, asked, wanted);
      for (Task task : found.items()) {
        request.rights().in(task.clusterName()).requireOwner(task);
        protection.ifPresentOrElse(each -> draft.protect(task, each), () -> draft.unprotect(task));
      }
      return new Several(found.map(task -> Protected.of(task, protection)), found.failures());
    });
  }

  /** Only the tasks of services can be protected, and only until they are told to stop. */
  private Found<Task> protectable(Catalog catalog, Asked asked, List<String> wanted) {
    String cluster = catalog.activeCluster(ApiRequest.given(asked.cluster(), "cluster"));
    Found<Task> found =
        Found.in(
            catalog.arnFormat(site.realm()),
            cluster,
            Realm.Kind.TASK,
            wanted,
            id ->
                UnplacedRows.anyTask(Archive.including(catalog), cluster, id)
                    .map(Versioned::value));
    Found<Task> valid = new Found<>(new ArrayList<>(), new ArrayList<>(found.failures()));
    for (Task task : found.items()) {
      if (task.group().startsWith("service:") && !task.progress().isToStop()) {
        valid.items().add(task);
      } else {
        valid.failures().add(new Failure(task.taskArn(), "TASK_NOT_VALID"));
      }
    }
    return valid;
  }
}
