package dev.ordinal.demo.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.run.DemoPolicy;
import dev.ordinal.scheduler.chain.Obstacle;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("demo")
class BuiltInWorkloadIT {
  private static final int FIRST_FIT_PLACED = 7_909;
  private static final int BEST_FIT_PLACED = 7_805;

  @TempDir private Path directory;

  @Test
  void hasTheShapesAndCountsOfTheTrace() {
    PlacementWorkload builtIn = BuiltInWorkload.load();
    assertThat(builtIn.cluster().nodes()).hasSize(1_523);
    assertThat(builtIn.cluster().nodes().stream().map(Node::shape).distinct()).hasSize(27);
    assertThat(builtIn.cluster().nodes().stream().mapToLong(n -> n.shape().cpuMilli()).sum())
        .isEqualTo(125_514_000);
    assertThat(builtIn.cluster().nodes().stream().mapToLong(n -> n.shape().memoryMib()).sum())
        .isEqualTo(612_028_416);
    assertThat(builtIn.cluster().nodes().stream().mapToLong(n -> n.shape().gpus()).sum())
        .isEqualTo(6_212);
    assertThat(builtIn.tasks()).hasSize(8_152);
    assertThat(builtIn.tasks().stream().map(PendingTask::request).distinct()).hasSize(151);
    assertThat(
            builtIn.tasks().stream()
                .filter(task -> task.request().gpus() == 1 && task.request().gpuMilli() < 1_000))
        .hasSize(3_078);
  }

  @Test
  void isTheSameOnEveryMachine() {
    PlacementWorkload builtIn = BuiltInWorkload.load();
    assertThat(builtIn)
        .isEqualTo(new PlacementWorkload(builtIn.cluster(), BuiltInWorkload.load().tasks()));
    assertThat(builtIn.cluster().node(0).name()).isEqualTo("n0000");
    assertThat(builtIn.tasks().getLast().name()).isEqualTo("t8151");
    assertThat(firstFit(builtIn).placements()).hasSize(FIRST_FIT_PLACED);
    assertThat(Run.of(builtIn.cluster(), builtIn.tasks(), DemoPolicy.BEST_FIT, 0).placements())
        .hasSize(BEST_FIT_PLACED);
  }

  @Test
  void whatIsWrittenIsReadBackAsItWas() throws Exception {
    PlacementWorkload builtIn = BuiltInWorkload.load();
    Path nodes = directory.resolve("nodes.csv");
    Path tasks = directory.resolve("tasks.csv");
    WorkloadWriter.write(builtIn, nodes, tasks);
    PlacementWorkload read = WorkloadReader.read(nodes, tasks);
    assertThat(read.cluster().nodes()).isEqualTo(builtIn.cluster().nodes());
    assertThat(read.tasks()).isEqualTo(builtIn.tasks());
  }

  @Test
  void theTablesAreWhatTheToolMakesOfTheTrace() throws Exception {
    PlacementWorkload trace = OpenbTables.read(Openb.folder());
    assertThat(resource(OpenbTables.NODE_SHAPES)).isEqualTo(OpenbTables.nodeShapes(trace));
    assertThat(resource(OpenbTables.REQUESTS)).isEqualTo(OpenbTables.requests(trace));
  }

  @Test
  void theIndependentCheckerAgreesWithFirstFit() throws Exception {
    Path folder = Openb.folder();
    PlacementWorkload builtIn = BuiltInWorkload.load();
    Run run = firstFit(builtIn);
    String nodes = directory.resolve("nodes.csv").toString();
    String tasks = directory.resolve("tasks.csv").toString();
    String placements = directory.resolve("placements.csv").toString();
    WorkloadWriter.write(builtIn, Path.of(nodes), Path.of(tasks));
    WorkloadWriter.writePlacements(run.placements(), Path.of(placements));

    Openb.CheckerRun verdict =
        Openb.check(
            folder, "verify", "--nodes", nodes, "--pods", tasks, "--placements", placements);
    assertThat(verdict.exitCode()).as(verdict.output()).isZero();

    Openb.CheckerRun own =
        Openb.check(folder, "place", "--nodes", nodes, "--pods", tasks, "--explain");
    var first = run.unplaced().entrySet().iterator().next();
    assertThat(own.output())
        .contains("\"placed\": " + run.placements().size())
        .contains("\"gpu_milli_used\": " + run.gpuMilli())
        .contains("\"pod\": \"" + first.getKey().name() + "\"")
        .contains("\"cpu\": " + first.getValue().count(Obstacle.CPU))
        .contains("\"gpu\": " + first.getValue().count(Obstacle.GPU));
  }

  private static Run firstFit(PlacementWorkload workload) {
    return Run.of(workload.cluster(), workload.tasks(), DemoPolicy.FIRST_FIT, 0);
  }

  private static String resource(String name) throws Exception {
    try (InputStream bytes = BuiltInWorkload.class.getResourceAsStream(name)) {
      assertThat(bytes).isNotNull();
      return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
