package dev.ordinal.agent;

import com.google.common.math.Quantiles;
import dev.ordinal.manager.ClusterMain;
import dev.ordinal.manager.model.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prints the median time from the submission of a job to its first command. */
@Tag("speed")
class SandboxStartCostIT extends DockerJobsFixture {
  private static final int PAIRS = 30;

  @Test
  void measuresTheStartInAlternatingRuns() throws Exception {
    verb(ClusterMain.line(), "sandbox", "exams", "on");
    SortedMap<String, List<Long>> millis = new TreeMap<>();
    for (int i = -3; i < PAIRS; i++) {
      for (String share : List.of("default", "exams")) {
        String job = share + i;
        long started =
            Long.parseLong(outputOf(job, share, "bash -c 'echo ${EPOCHREALTIME/./}'").getFirst())
                / 1_000;
        Task task = awaitEnd(job);
        if (i >= 0) {
          millis
              .computeIfAbsent(share, _ -> new ArrayList<>())
              .add(started - Objects.requireNonNull(task.setup().request().queuedAt()).millis());
        }
      }
    }
    millis.forEach((share, all) ->
        System.out.printf(
            "share %s: median %.0f ms of %d starts%n",
            share, Quantiles.median().compute(all), all.size()));
  }
}
