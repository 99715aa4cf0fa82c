package dev.ordinal.batch.aws;

import dev.ordinal.batch.JobRows;
import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Clusters;
import dev.ordinal.manager.catalog.Transition;
import dev.ordinal.manager.inspect.JobRuns;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** Provides {@link JobRuns} from the rows of jobs. */
public final class StoredRuns implements JobRuns {
  @Override
  public Optional<Predicate<Task>> tasksOf(Catalog seen, String cluster, String job) {
    return JobRows.find(Archive.including(seen), job)
        .filter(state -> state.job().request().cluster().equals(cluster))
        .map(state -> task -> hasStarted(state, task));
  }

  private static boolean hasStarted(JobState run, Task task) {
    int number = TaskSettings.numberOf(task).orElse(Integer.MAX_VALUE);
    return number < run.job().request().count()
        && IntStream.range(0, run.part(number).starts())
            .anyMatch(start -> JobRows.taskId(run.job(), number, start).equals(task.id()));
  }

  @Override
  public void endWorkOfDeleted(Clusters store, String cluster) {
    new Jobs(store, store.client().host().clock()).endWorkOfDeleted(cluster);
  }

  @Override
  public List<JsonNode> events(Transition transition, Realm realm) {
    return new JobEvents(transition, realm).details();
  }
}
