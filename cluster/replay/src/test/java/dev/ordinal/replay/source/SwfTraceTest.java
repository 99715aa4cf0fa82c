package dev.ordinal.replay.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordinal.replay.trace.Demand;
import dev.ordinal.replay.trace.Terms;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceTask;
import dev.ordinal.scheduler.chain.GpuNeed;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SwfTraceTest {
  private static final String HEADER = "; Version: 2\n; MaxProcs: 16\n";
  private static final String JOBS =
      """
      1 100 5 60 12 -1 -1 12 120 -1 1 7 3 -1 2 -1 -1 -1
      2 130 -1 -1 -1 -1 -1 4 50 -1 5 7 3 -1 2 -1 -1 -1
      3 160 -1 90 -1 -1 -1 4 50 -1 0 8 -1 -1 -1 -1 -1 -1
      """;

  @TempDir private Path folder;

  private Path file(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private Trace read(String text) throws IOException {
    return SwfTrace.read(file("jobs.swf", text), null);
  }

  @Test
  void jobsShareOnePoolAndEverythingLeftOutIsNamed() throws IOException {
    Trace trace = read(HEADER + JOBS);

    assertThat(trace.instances()).singleElement().matches(pool -> pool.capacity().cpu() == 16_000);
    assertThat(trace.tasks())
        .containsExactly(
            new TraceTask(
                "job-1",
                "queue-2",
                0,
                new Demand(12_000, 0, GpuNeed.NONE),
                100_000,
                60_000,
                null,
                new Terms(1, "group-3", null, 120L)),
            new TraceTask(
                "job-3",
                "default",
                0,
                new Demand(4_000, 0, GpuNeed.NONE),
                160_000,
                90_000,
                null,
                new Terms(1, "user-8", null, 50L)));
    assertThat(trace.notes())
        .containsExactly(
            "A replay does not use these columns: wait time, status, user.",
            "Tasks that ran longer than their time limit, at which a replay stops them: 1,"
                + " the first being job-3.",
            "Jobs that never ran, or have no known size or run time, are left out: 1 of 3.");
  }

  @Test
  void aJobIsDividedForTheNodesThatThereAreEnoughOf() throws IOException {
    Path nodes = file("nodes.csv", "sn,cpu_milli,memory_mib,gpu,model\na,8000,1,0,\nb,4000,1,0,\n");

    assertThat(SwfTrace.read(file("jobs.swf", JOBS), nodes).tasks().getFirst().terms().count())
        .isEqualTo(3);
  }

  @Test
  void aJobThatExceedsANodeBecomesAGangOrIsLeftOutWithItsPartOfTheWork() throws IOException {
    String nodes = "sn,cpu_milli,memory_mib,gpu,model\na,8000,1,0,\n";
    Path jobs = file("jobs.swf", JOBS);

    TraceTask gang =
        SwfTrace.read(jobs, file("two.csv", nodes + "b,8000,1,0,\n")).tasks().getFirst();

    assertThat(gang.terms().count()).isEqualTo(2);
    assertThat(gang.demand().cpu()).isEqualTo(6_000);
    assertThat(SwfTrace.read(jobs, file("one.csv", nodes)).notes())
        .anyMatch(
            note -> note.endsWith("1, the first being job-1. They are 78.3 % of the CPU time."));
  }

  @Test
  void aFileAsPeopleSaveItGivesTheSameTasks() throws IOException {
    List<TraceTask> clean = read(HEADER + JOBS).tasks();
    Path packed = folder.resolve("jobs.swf.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
      out.write((HEADER + JOBS).getBytes(StandardCharsets.UTF_8));
    }

    assertThat(SwfTrace.read(packed, null).tasks()).isEqualTo(clean);
    for (String separator : List.of("\t", ",", ";", "   ")) {
      String jobs = JOBS.replace(" ", separator).replace("\n", "\r\n\r\n");
      assertThat(read("\uFEFFOur jobs\n" + HEADER + jobs).tasks()).as(separator).isEqualTo(clean);
    }
  }

  private static String line(int job, String submitted, String ran, int status) {
    return "%d %s -1 %s 4 -1 -1 4 50 -1 %d -1 -1 -1 -1 -1 -1 -1\n"
        .formatted(job, submitted, ran, status);
  }

  @Test
  void theLinesOfAPreemptedJobAreOneJob() throws IOException {
    String parts = line(1, "5", "10", 2) + line(1, "-1", "20", 3);

    for (String jobs : List.of(parts, line(1, "5", "30", 1) + parts)) {
      Trace trace = read(HEADER + jobs);
      assertThat(trace.tasks())
          .extracting(TraceTask::arrival, TraceTask::duration)
          .containsExactly(tuple(5_000L, 30_000L));
      assertThat(trace.notes()).anyMatch(note -> note.contains("in several parts"));
    }
  }

  @Test
  void timesKeepTheirFractionsAndAJobThatWasCancelledInTheQueueNeverRan() throws IOException {
    String jobs = line(1, "0.5", "0.25", 1) + line(2, "1", "0", 5) + line(3, "2", "0", 1);

    assertThat(read(HEADER + jobs).tasks())
        .extracting(TraceTask::arrival, TraceTask::duration)
        .containsExactly(tuple(500L, 250L), tuple(2_000L, 0L));
  }

  @Test
  void theHeaderIsFollowedOrNamed() throws IOException {
    Trace trace =
        read(
            "Title\n; MaxNodes: 8\n; MaxRecords: 9\n; MaxRuntime: 99\n; AllowOveruse: True\n"
                + line(1, "0", "70", 1).replace("-1 -1\n", "7 10\n"));

    assertThat(trace.tasks().getFirst().terms().limitSeconds()).isEqualTo(70);
    assertThat(String.join(" ", trace.notes()))
        .contains(
            "follows from MaxNodes",
            "9 records, but the file has 1",
            "header fields: MaxRuntime.",
            "not after their preceding job: 1",
            "before the first job");
  }

  @Test
  void aWrongLineIsNamed() {
    assertThatThrownBy(() -> read(HEADER + JOBS + "4 1 2\n"))
        .hasMessageContaining("line 6: a job has 18 fields");
    assertThatThrownBy(() -> read(JOBS.replace(" 60 ", " 1h ")))
        .hasMessageContaining("line 1: the run time is '1h'");
    assertThatThrownBy(() -> read(HEADER)).hasMessageContaining("has no job");
  }

  @Test
  void aDamagedFileIsReadOrRefused() throws IOException {
    Random random = new Random(1);
    for (int round = 0; round < 300; round++) {
      StringBuilder text = new StringBuilder(HEADER + JOBS);
      text.insert(
          random.nextInt(text.length()),
          List.of("-", "9999999", ".", " ", "\n", ";", "e9").get(random.nextInt(7)));
      try {
        assertThat(read(text.toString()).tasks())
            .allMatch(task -> task.duration() >= 0 && task.demand().cpu() > 0);
      } catch (IllegalArgumentException refused) {
        assertThat(refused).hasMessageContaining("jobs.swf");
      }
    }
  }
}
