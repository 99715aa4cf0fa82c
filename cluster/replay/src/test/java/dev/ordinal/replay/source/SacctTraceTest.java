package dev.ordinal.replay.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.model.Tag;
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
                new Terms(2, "deep_vision", null, 172_800L)
                    .tagged(List.of(new Tag("JobName", "train")))),
            new TraceTask(
                "job-8_1",
                "normal",
                0,
                new Demand(1_000, 100, GpuNeed.NONE),
                first + 60_000,
                30_000,
                null,
                new Terms(1, "nlp", null, null).tagged(List.of(new Tag("JobName", "sweep")))));
    assertThat(trace.notes())
        .containsExactly(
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
  void datesHeadersAndLetterCaseMayDiffer() throws IOException {
    String form =
        "Job ID|Submit|Elapsed|Alloc CPUS|QOS\n1|%s|01:00|1|NORMAL\n2|%s|01:00|1|normal\n";
    List<TraceTask> clean =
        read(form.formatted("2026-03-04T08:00:00", "2026-03-14T20:05:00")).tasks();

    assertThat(clean).extracting(TraceTask::taskClass).containsOnly("normal");
    for (List<String> dates :
        List.of(
            List.of("04/03/2026 08:00:00", "14/03/2026 20:05"),
            List.of("3/4/26 8:00 AM", "3/14/26 8:05:00 pm"),
            List.of("4.3.2026 08:00", "2026/03/14 20:05:00.000"),
            List.of("04-MAR-2026 08:00", "March 14, 2026, 20:05"))) {
      assertThat(read(form.formatted(dates.toArray())).tasks()).as("%s", dates).isEqualTo(clean);
    }
    assertThatThrownBy(() -> read(form.formatted("3/4/2026 8:00", "3/5/2026 8:00")))
        .hasMessageContaining("ambiguous: no date of the file shows");
    assertThatThrownBy(() -> read(form.formatted("13/4/2026 8:00", "4/13/2026 8:00")))
        .hasMessageContaining("and others with the month first");
    assertThatThrownBy(() -> read(form.formatted("28.2.2026 8:00", "30.2.2026 8:00")))
        .hasMessageContaining("line 3, column submit");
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
