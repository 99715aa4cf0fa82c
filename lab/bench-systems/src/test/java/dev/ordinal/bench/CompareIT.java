package dev.ordinal.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code bench compare} at a tiny size. It measures etcd, which is the cheapest system to start.
 */
@Tag("benchmarks")
class CompareIT {
  private static final String COMMAND =
      "compare --systems=etcd-plain --rows=put-one,placements-1,placements --replicas=1 --keys=1000"
          + " --warm-up=0 --batches=128 --windows=1 --seconds=1 --trial-seconds=1";

  private final List<ProcessHandle> others = ProcessHandle.current().children().toList();

  @Test
  void eachRowOfPlacementsHasNewReplicasAndAPointInThePlot(@TempDir Path folder) {
    Path plot = folder.resolve("plot.svg");
    StringWriter table = new StringWriter();
    StringWriter progress = new StringWriter();
    List<ProcessHandle> measured = new ArrayList<>();
    PrintWriter observer =
        new PrintWriter(progress) {
          @Override
          public void println(String line) {
            super.println(line);
            if (line.contains(", 1 of 1: ")) {
              measured.addAll(replicas());
            }
          }
        };
    String[] words =
        Stream.concat(Stream.of(COMMAND.split(" ", -1)), Stream.of("--plot=" + plot))
            .toArray(String[]::new);

    int code =
        BenchMain.commandLine().setOut(new PrintWriter(table)).setErr(observer).execute(words);

    assumeFalse(
        progress.toString().contains("etcd-plain is not measured")
            && !"required".equals(System.getenv("ORDINAL_ETCD")),
        "skipped: etcd is not installed");
    assertThat(code).as("%s", progress).isZero();
    assertThat(measured).hasSize(3).doesNotHaveDuplicates();
    assertThat(replicas()).isEmpty();
    assertThat(progress.toString().lines())
        .filteredOn(line -> line.endsWith("keys are there"))
        .hasSizeGreaterThanOrEqualTo(3);
    assertThat(table.toString()).contains("put-one", "placements-1");
    assertThat(plot).content().containsSubsequence(">1<", ">4<", "<circle", "<circle");
  }

  private List<ProcessHandle> replicas() {
    return ProcessHandle.current().children().filter(each -> !others.contains(each)).toList();
  }
}
