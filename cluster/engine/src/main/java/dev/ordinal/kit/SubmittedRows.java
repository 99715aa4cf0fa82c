package dev.ordinal.kit;

import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import dev.ordinal.common.Internal;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.scheduler.chain.Need;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * The rows of {@linkplain TaskQueue queues}, for programs that read a journal without a catalog.
 */
@Internal
public final class SubmittedRows {
  private static final JsonMapper MAPPER = Times.MILLIS.mapper();

  private SubmittedRows() {}

  /** The keys go on with {@code SCHEDULER/NAME}. */
  public static Key prefix(String cluster) {
    return Key.of(Keys.ROOT.text() + TaskQueue.SHELF.name() + "/" + cluster + "/");
  }

  /** The keys of the submissions that have started. They go on like those of {@link #prefix}. */
  public static Key attemptsPrefix(String cluster) {
    return Key.of(Keys.ROOT.text() + AttemptRow.SHELF + "/" + cluster + "/");
  }

  /** Returns the number of the attempt that such a row runs or waits for. */
  public static int attempt(Value row) {
    return MAPPER.readValue(row.toBytes(), AttemptRow.class).attempt();
  }

  /** Throws a {@link RuntimeException} if the row is not valid. */
  public static Submission parse(Value row) {
    return MAPPER.readValue(row.toBytes(), SubmissionRow.class).submission();
  }

  /** What each task of a submission takes, whose definition this is. */
  public static Need need(Submission submission, TaskDefinition definition) {
    TaskTemplate plain = TaskTemplate.of("", definition, PlacementRules.of("", definition), "");
    return Needs.of(submission.spec().applyTo(plain).definition());
  }

  /** Returns the IDs of the tasks whose ends the queue of a scheduler still has to read. */
  public static Set<String> awaitedTasks(Catalog seen, String cluster, String scheduler) {
    Realm realm = Realm.of(seen.cluster(cluster).orElseThrow().clusterArn()).orElseThrow();
    return seen.all(AttemptRow.shelf(cluster, scheduler)).stream()
        .flatMap(row -> row.taskIds(new Scheduler.Identity(scheduler, realm, cluster)).stream())
        .collect(Collectors.toSet());
  }
}
