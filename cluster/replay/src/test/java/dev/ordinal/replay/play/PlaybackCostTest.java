package dev.ordinal.replay.play;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.JournalRecord;
import dev.ordinal.replay.measure.RunHistory;
import dev.ordinal.replay.source.SwfTrace;
import dev.ordinal.replay.trace.SharingSettings;
import dev.ordinal.testkit.SimulatedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the transactions of a long queue, in which each fifth job needs the whole pool. */
class PlaybackCostTest {
  private static final int JOBS = 60;

  private final List<JournalRecord> records = new ArrayList<>();

  @Test
  void aLongQueueNeedsNoRetriesAndFewDeletions(@TempDir Path folder) throws IOException {
    List<String> lines =
        IntStream.range(0, JOBS)
            .mapToObj(job ->
                "%s %s -1 %s %s"
                        .formatted(job, job * 1_000, 40_000 + job * 100, job % 5 == 0 ? 8 : 2)
                    + " -1".repeat(13))
            .toList();

    RunHistory run = play(Files.write(folder.resolve("jobs.swf"), lines));

    assertThat(run.tasks()).allSatisfy(task -> assertThat(task.attempts()).hasSize(1));
    assertThat(run.conflicts()).containsEntry("batch", 0L);
    assertThat(commits("ecs/jobs/", true)).isBetween(1L, JOBS / 6L);
    assertThat(commits("ecs/reservations/", false)).isPositive();
    assertThat(records).hasSizeLessThan(5 * JOBS);
  }

  private RunHistory play(Path file) throws IOException {
    try (SimulatedCluster cluster =
            SimulatedCluster.builder().shippedSchedulers(false).audit(false).start();
        Playback playback =
            new Playback(
                cluster,
                SwfTrace.read(file, null),
                new Conditions(SharingSettings.NONE, null, false),
                _ -> {})) {
      cluster.onCommit(records::add);
      return playback.play("batch", List.of(new Contender.Batch("batch", false)));
    }
  }

  private long commits(String prefix, boolean deletes) {
    return records.stream()
        .filter(each ->
            each.changes().stream()
                .anyMatch(change ->
                    change.isDeletion() == deletes && change.key().text().startsWith(prefix)))
        .count();
  }
}
