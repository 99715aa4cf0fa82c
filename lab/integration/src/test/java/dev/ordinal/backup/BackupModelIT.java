package dev.ordinal.backup;

import dev.ordinal.testsupport.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The seed fixes the steps of a {@link BackupRun}. Threads decide how they meet the follower. */
@Tag("backup")
class BackupModelIT {
  @TempDir private Path folder;

  @Test
  void everyListedMomentRestoresAfterEveryStep() {
    run(1, 2);
  }

  @Test
  @Tag("sweep")
  void theSameHoldsForMoreSeedsAndSteps() {
    Seeds.sweep(seed -> run(seed, 5));
  }

  private void run(long seed, int rounds) {
    List<BackupRun.Step> taken = new ArrayList<>();
    Random random = new Random(seed);
    try (BackupRun run = new BackupRun(folder.resolve("seed-" + seed))) {
      for (int round = 0; round < rounds; round++) {
        List<BackupRun.Step> steps = new ArrayList<>(List.of(BackupRun.Step.values()));
        Collections.shuffle(steps, random);
        for (BackupRun.Step step : steps) {
          taken.add(step);
          run.take(step, new Random(random.nextLong()));
        }
      }
    } catch (Exception | AssertionError e) {
      throw new AssertionError(
          "after %s; repeat with: .ci/check --long BackupModelIT -Dordinal.seed=%d"
              .formatted(taken, seed),
          e);
    }
  }
}
