package dev.ordinal.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.demo.workload.CsvRow;
import dev.ordinal.demo.workload.CsvTable;
import dev.ordinal.replay.measure.Report;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares replays of the openb trace with the results of an independent program. */
@Tag("demo")
@Tag("long")
class OpenbReplayIT {
  @Test
  void theWaitsEqualThoseOfTheReference(@TempDir Path folder) throws Exception {
    String variable = System.getenv("ORDINAL_OPENB");
    assumeTrue(variable != null, "skipped: ORDINAL_OPENB does not name the openb trace");
    Path openb = Path.of(variable);
    CsvRow reference =
        CsvTable.read(openb.resolve("reference_results.csv"), List.of("queue"), row -> row).stream()
            .filter(row -> row.text("queue").equals("skip-blocked"))
            .findFirst()
            .orElseThrow();
    // The reference has no priorities, and reserves nothing.
    Path pods =
        Files.writeString(
            folder.resolve("pods.csv"),
            Files.readString(openb.resolve(reference.text("pods"))).replace("qos", "unused"));

    Report.Tasks tasks =
        ReplayCommand.runInOwnJvm(
                folder,
                Stream.of(
                    "--nodes=" + openb.resolve(reference.text("nodes")),
                    "--pods=" + pods,
                    "--skip=9437497s",
                    "--patience=1000000000",
                    "--compress=" + reference.text("compress"),
                    "--scheduler=" + reference.text("policy"),
                    "--json"))
            .report()
            .runs()
            .getFirst()
            .tasks();

    List<Double> waits = tasks.waitSeconds().percentiles();
    assertThat(
            List.of(
                (double) tasks.count(), (double) tasks.delayed(), waits.get(99), waits.get(100)))
        .isEqualTo(
            Stream.of("placed", "waited", "wait_p99", "wait_max")
                .map(reference::text)
                .map(Double::valueOf)
                .toList());
  }
}
