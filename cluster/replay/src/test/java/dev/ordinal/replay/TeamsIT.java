package dev.ordinal.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.replay.measure.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A trace of two teams: one borrows the whole cluster, and the other comes later with a gang. */
class TeamsIT {
  @TempDir private Path folder;

  private ReplayCommand replay(String... more) throws IOException {
    Path nodes =
        Files.writeString(
            folder.resolve("nodes.csv"),
            "sn,cpu_milli,memory_mib,gpu,model\none,8000,8192,8,T4\ntwo,8000,8192,8,T4\n");
    Path pods =
        Files.writeString(
            folder.resolve("pods.csv"),
            """
            name,cpu_milli,memory_mib,num_gpu,gpu_milli,count,share,\
            creation_time,deletion_time,owner
            borrow,1000,64,8,1000,2,nlp,0,1000,lab (east)
            train,1000,64,4,1000,2,vision,100,150,west
            """);
    return ReplayCommand.run(
        Stream.concat(Stream.of("--nodes", nodes, "--pods", pods), Stream.of(more)));
  }

  private JsonNode run(String... more) throws IOException {
    return JsonMapper.shared()
        .readTree(
            replay(Stream.concat(Stream.of("--json"), Stream.of(more)).toArray(String[]::new))
                .out())
        .at("/runs/0");
  }

  @Test
  void slurmJobsWaitForTheirGpuModelAndJsonHasEveryClass() throws IOException {
    String nodes = "sn,cpu_milli,memory_mib,gpu,model\na,32000,99999,4,A100\nb,32000,99999,4,T4\n";
    StringBuilder jobs = new StringBuilder("JobID|Submit|Elapsed|AllocTRES|QOS\n");
    for (int id = 0; id < 10; id++) {
      String gpus = id < 2 ? ",gres/gpu:a100=4,gres/gpu=4" : "";
      jobs.append("%d|100|01:00:00|cpu=1,mem=1G,node=1%s|class%1$d\n".formatted(id, gpus));
    }

    Report.Run run =
        ReplayCommand.run(
                Stream.of(
                    "--nodes=" + Files.writeString(folder.resolve("nodes.csv"), nodes),
                    "--sacct=" + Files.writeString(folder.resolve("jobs.txt"), jobs),
                    "--json"))
            .report()
            .runs()
            .getFirst();

    assertThat(run.tasks().delayed()).isEqualTo(1);
    assertThat(run.classes()).hasSize(10);
  }

  @ParameterizedTest
  @ValueSource(strings = {"batch", "first-fit"})
  void aGuaranteeTakesBackWhatAGangHasBorrowed(String scheduler) throws IOException {
    JsonNode plain = run("--scheduler", scheduler);
    JsonNode guaranteed =
        run("--scheduler", scheduler, "--preemption", "--guarantee", "vision:gpu=8");

    assertThat(plain.at("/gpuPercent/peak").asDouble()).isEqualTo(100);
    assertThat(plain.at("/shares/vision/waitSeconds/mean").asDouble()).isEqualTo(900);
    assertThat(guaranteed.at("/shares/vision/waitSeconds/mean").asDouble()).isZero();
    assertThat(guaranteed.at("/shares/nlp/lostSeconds").asDouble()).isEqualTo(200);
  }

  @Test
  void theTableShowsEachShareAndNamesTheUnusedColumn() throws IOException {
    assertThat(replay("--ceiling", "nlp:gpu=8").out())
        .containsPattern("(?m)^nlp +1 +1 ")
        .containsPattern("(?m)^vision +1 +0 +0.0 s")
        .contains("These columns cannot be tags, and are left out: owner.");
  }

  @Test
  void aQuotaThatWouldHaveNoEffectIsRefused() throws IOException {
    assertThat(replay("--guarantee", "vision:gpu=8").err()).contains("without --preemption");
    assertThat(replay("--ceiling", "vison:gpu=8").err())
        .contains("no share vison; it has nlp, vision");
    assertThat(replay("--ceiling", "nlp:gpus=8").err()).contains("cpu, memory or gpu");
  }
}
