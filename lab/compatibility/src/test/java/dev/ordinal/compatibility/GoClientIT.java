package dev.ordinal.compatibility;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.local.LocalCluster;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Go module uses real replicas. */
@Tag("go")
class GoClientIT {
  @TempDir private Path folder;

  @BeforeEach
  void requireGo() {
    Go.require();
  }

  @Test
  void itsTestsAndExamplesPassWhileOneOfThemKillsTheLeader() throws Exception {
    try (LocalCluster cluster = start(3)) {
      ProcessBuilder test = Go.of(Go.MODULE, "go", "test", "-race", "-count=1", "-v", ".");
      String replicas =
          cluster.replicas().stream()
              .map(replica -> replica.node() + "=" + replica.pid())
              .collect(joining(","));
      test.environment().put("ORDINAL_TEST_ADDRESSES", String.join(",", cluster.addresses()));
      test.environment().put("ORDINAL_TEST_REPLICAS", replicas);
      assertThat(Program.run(0, test))
          .contains("killed the leader", "--- PASS: Example ")
          .doesNotContain("--- SKIP");
    }
  }

  @Test
  void aModuleOutsideTheCheckoutRunsTheFirstExampleOfTheManual() throws Exception {
    String page = Files.readString(Page.PROJECT.resolve("docs/develop/go.md"));
    Path module = Files.createDirectory(folder.resolve("outside"));
    Files.writeString(module.resolve("go.mod"), "module scheduler\n\ngo 1.24\n");
    Files.writeString(module.resolve("main.go"), firstBlock(page, "go"));
    try (LocalCluster cluster = start(1)) {
      ProcessBuilder run = Go.of(module, "go", "run", ".");
      run.environment().put("ORDINAL_ADDRESSES", cluster.addresses().getFirst());
      assertThat(Program.run(0, run)).isEqualToIgnoringNewLines(firstBlock(page, "text"));
    }
  }

  @Test
  void competingSchedulersOverbookNoNode() throws Exception {
    Path nodes = folder.resolve("nodes.csv");
    Path pods = folder.resolve("pods.csv");
    Files.writeString(nodes, "cpu_milli,memory_mib,gpu\n" + "32000,65536,8\n".repeat(40));
    Files.writeString(
        pods, "cpu_milli,memory_mib,num_gpu,gpu_milli\n" + "3000,4096,1,700\n".repeat(1_000));
    try (LocalCluster cluster = start(1)) {
      ProcessBuilder run = Go.of(Go.MODULE, "go", "run", "-race", "./examples/trace");
      run.command().addAll(List.of("-nodes=" + nodes, "-pods=" + pods, "-batch=8"));
      run.environment().put("ORDINAL_ADDRESSES", cluster.addresses().getFirst());
      assertThat(Program.run(0, run)).contains("none of the 40 nodes is overbooked");
    }
  }

  @Test
  void itReadsOverTls() throws Exception {
    assertThat(LabScript.run("client/go/measure", "start-up")).contains("a read over TLS");
  }

  @Test
  @Tag("long")
  @Tag("heavy")
  void itsSchedulersAreMeasuredBesideThoseInJava() throws Exception {
    // Each of the 16 schedulers needs capacity for a whole batch.
    List<String> nodes = new ArrayList<>(List.of("sn,cpu_milli,memory_mib,gpu,model"));
    IntStream.range(0, 2_000).forEach(node -> nodes.add("node-" + node + ",64000,262144,4,A10"));
    Files.write(folder.resolve("openb_node_list_all_node.csv"), nodes);
    Files.write(
        folder.resolve("openb_pod_list_default.csv"),
        List.of(
            "name,cpu_milli,memory_mib,num_gpu,gpu_milli,qos,creation_time,deletion_time",
            "infer-1,4000,16384,1,500,LS,0,530",
            "tune-2,8000,32768,1,1000,BE,13,1071"));
    String command = "PAIRS=1 WARM_UP=1 WINDOW=1 client/go/measure rate \"$0\"";
    assertThat(LabScript.run("-c", command, folder.toString())).contains("Go relative to Java");
  }

  private LocalCluster start(int replicas) throws IOException, InterruptedException {
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder, replicas);
    return LocalCluster.start(Ordinal.launcher(), layout, false);
  }

  private static String firstBlock(String page, String language) {
    String fence = "```" + language + "\n";
    int start = page.indexOf(fence) + fence.length();
    return page.substring(start, page.indexOf("```", start));
  }
}
