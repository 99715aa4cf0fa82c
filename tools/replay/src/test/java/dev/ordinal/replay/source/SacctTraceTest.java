package dev.ordinal.replay.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.replay.trace.Demand;
import dev.ordinal.replay.trace.Terms;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceTask;
import dev.ordinal.scheduler.chain.GpuNeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SacctTraceTest {
  private static final String JOBS =
      """
      JobID|JobName|Account|QOS|Submit|Start|Elapsed|Timelimit|AllocTRES
      7|train|deep vision|high|2026-03-01T09:00:00|2026-03-01T09:05:00|1-01:00:00|2-00:00:00|\
      cpu=16,gres/gpu:a100=16,gres/gpu=16,mem=1.50G,node=2
      7.batch|batch|deep vision||2026-03-01T09:05:00|2026-03-01T09:05:00|1-01:00:00||\
      cpu=8,mem=1G,node=1
      8_1|sweep|nlp|normal|2026-03-01T09:01:00|2026-03-01T09:01:00|00:30|UNLIMITED|\
      cpu=1,mem=100M,node=1
      9|never|nlp|normal|2026-03-01T09:02:00|None|00:00:00|01:00:00|
      """;

  @TempDir private Path folder;

  private Trace read(String text) throws IOException {
    String nodes = "sn,cpu_milli,memory_mib,gpu,model\na,8000,1024,8,A100\nb,8000,1024,8,A100\n";
    return SacctTrace.read(
        Files.writeString(folder.resolve("jobs.txt"), text),
        Files.writeString(folder.resolve("nodes.csv"), nodes));
  }

  @Test
  void jobsBecomeGangsOfTheirNodesAndStepsAreNoJobs() throws IOException {
    Trace trace = read(JOBS);

    long first = trace.tasks().getFirst().arrival();
    assertThat(trace.tasks())
        .containsExactly(
            new TraceTask(
                "job-7",
                "high",
                0,
                new Demand(8_000, 768, GpuNeed.whole(8)),
                first,
                90_000_000,
                null,
                new Terms(2, "deep_vision", null, 172_800L)),
            new TraceTask(
                "job-8_1",
                "normal",
                0,
                new Demand(1_000, 100, GpuNeed.NONE),
                first + 60_000,
                30_000,
                null,
                new Terms(1, "nlp", null, null)));
    assertThat(trace.notes())
        .containsExactly(
            "A replay does not use these columns: JobName.",
            "Jobs that never ran, or have no known size or run time, are left out: 1 of 3.");
  }

  @Test
  void aFileAsPeopleSaveItGivesTheSameTasks() throws IOException {
    List<TraceTask> clean = read(JOBS).tasks();

    for (String saved :
        List.of(
            JOBS.replace("\n", "|\n"),
            JOBS.replace("|", ";").replace("01T", "01 ").replace("\n", "\r\n"),
            "$ sacct -P\n\n" + JOBS.replace("|", "\t").replace("JobID", "JOBID"))) {
      assertThat(read(saved).tasks()).as(saved).isEqualTo(clean);
    }
  }

  @Test
  void otherColumnsGiveSizeAndTimes() throws IOException {
    Trace trace = read("JobID|User|Submit|Start|End|NCPUS|TimelimitRaw\n1|ann|100|110|170|12|2\n");

    assertThat(trace.tasks())
        .containsExactly(
            new TraceTask(
                "job-1",
                "default",
                0,
                new Demand(6_000, 0, GpuNeed.NONE),
                100_000,
                60_000,
                null,
                new Terms(2, "ann", null, 120L)));
  }

  @Test
  void whatCannotBeReadIsNamed() {
    assertThatThrownBy(() -> read(JOBS.replace("2026-03-01T09:00:00", "3/1/26 9:00")))
        .hasMessageContaining("line 2, column submit: '3/1/26 9:00'");
    assertThatThrownBy(() -> read(JOBS.replace("mem=100M", "mem=lots")))
        .hasMessageContaining("line 4, column alloctres");
    assertThatThrownBy(() -> read("JobID|Submit|NCPUS\n1|100|1\n"))
        .hasMessageContaining("no run time; run sacct with");
    assertThatThrownBy(() -> read("JobID|JobName|State\n1|a|COMPLETED\n"))
        .hasMessageContaining("submit");
  }
}
