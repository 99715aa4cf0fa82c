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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
                new Demand(8_000, 768, GpuNeed.whole(8).ofModels(List.of("A100"))),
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
            "These columns only become tags, for custom schedulers to read: JobName.",
            "Job steps, which are left out because their jobs hold the resources: 1,"
                + " the first being 7.batch.",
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

  /** Reads a plain job, and after it one with these further fields. */
  private Trace readOne(String id, String columns, String fields) throws IOException {
    String plain = "|".repeat(columns.length() - columns.replace("|", "").length());
    return read(
        "JobID|Submit|Elapsed|NCPUS|%s\n1|100|01:00|1|%s\n%s|100|01:00|4|%s\n"
            .formatted(columns, plain, id, fields));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          2      ; AllocTRES ; cpu=1,gres/shard=2             ; whose gres/shard is not modelled: 1
          2      ; AllocTRES ; cpu=1,gres/mps=50              ; whose gres/mps is not modelled: 1
          2      ; AllocTRES ; cpu=1,license/ansys=3          ; whose license/ansys is not modelled
          2      ; AllocTRES ; cpu=1,gres/gpu:1g.10gb=1       ; in its column model: 1g.10gb.
          2      ; AllocTRES ; gres/gpu:a100=1,gres/gpu:t4=1  ; GPUs of several models
          2      ; AllocTRES ; gres/gpu:a100=1,gres/gpu=2     ; only some of their GPUs
          2      ; AllocTRES ; cpu=2,gres/gpu=3,node=2        ; more GPUs than they had
          2      ; AllocTRES ; cpu=2,node=2                   ; may share a node
          2      ; Timelimit ; Partition_Limit                ; does not state theirs: 1
          2      ; Timelimit ; 00:30                          ; a replay stops them: 1
          2      ; State     ; RUNNING                        ; had not ended
          2      ; Constraints ; skylake                      ; schedulers to read: Constraints.
          2      ; Account|  ; a|lost                         ; A column without a name
          1      ; Account   ; a                              ; repeat a job
          2+1    ; Account   ; a                              ; heterogeneous
          2_[1-9]; Account   ; a                              ; Ranges of array tasks
          """)
  void whatAReplayCannotModelIsNamed(String id, String columns, String fields, String note)
      throws IOException {
    assertThat(String.join(" ", readOne(id, columns, fields).notes())).contains(note);
  }

  @ParameterizedTest
  @CsvSource({"100Mc, 400", "100Mn, 200", "0.25G, 256", "0n, 0"})
  void requestedMemoryIsForACpuANodeOrTheJob(String memory, long mib) throws IOException {
    TraceTask job = readOne("2", "NNodes|ReqMem", "2|" + memory).tasks().getLast();

    assertThat(job.demand().memory() * job.terms().count()).isEqualTo(mib);
  }

  @ParameterizedTest
  @CsvSource({"gres/gpu:a100=1, gres/gpu=1, 0", "gres/gpu=1, gres/gpu:a100=1, 1"})
  void theRequestDecidesWhetherAJobNeedsAModel(String had, String asked, int models)
      throws IOException {
    TraceTask job = readOne("2", "AllocTRES|ReqTRES", had + "|" + asked).tasks().getLast();

    assertThat(job.demand().gpu().models()).hasSize(models);
  }

  @Test
  void aJobArrivesWhenItIsEligibleAndNamesAreNoSpecialValues() throws IOException {
    assertThat(readOne("2", "Eligible|Account|QOS", "500|none|unlimited").tasks().getLast())
        .extracting(TraceTask::arrival, job -> job.terms().share(), TraceTask::taskClass)
        .containsExactly(500_000L, "none", "unlimited");
  }

  @Test
  void aSuspensionIsNoRunTime() throws IOException {
    assertThat(read("JobID|Submit|Start|End|Suspended|NCPUS\n1|1|10|100|00:30|1\n").tasks())
        .extracting(TraceTask::duration)
        .containsExactly(60_000L);
  }

  @Test
  void whatCannotBeReadIsNamed() {
    assertThatThrownBy(() -> readOne("2", "ReqMem", "1Gn")).hasMessageContaining("NNodes");
    assertThatThrownBy(() -> readOne("2", "AllocTRES", "cpu=1,cpu=2")).hasMessageContaining("once");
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
