package dev.ordinal.compatibility;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.local.LocalCluster;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Python package uses real replicas. */
class PythonClientIT {
  @TempDir private Path folder;

  @Test
  void everyProtoFileCompiles() throws Exception {
    Program.require("protoc", "ORDINAL_PROTOC");
    Path protos = Page.PROJECT.resolve("proto/src/main/protobuf");
    ProcessBuilder protoc =
        Program.of(folder, "protoc", "-I" + protos, "--python_out=.", "--cpp_out=.");
    try (Stream<Path> files = Files.walk(protos)) {
      files
          .map(Path::toString)
          .filter(file -> file.endsWith(".proto"))
          .forEach(protoc.command()::add);
    }
    Program.run(0, protoc);
  }

  @Test
  void itsTestsPassWithOldAndNewLibraries() throws Exception {
    Python.requireDebian();
    List<String> interpreters = List.of(Python.DEBIAN, Python.recent());
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder, 1);
    try (LocalCluster cluster = LocalCluster.start(Ordinal.launcher(), layout, false)) {
      for (String interpreter : interpreters) {
        ProcessBuilder pytest =
            Python.of(Python.PACKAGE, interpreter, "-m", "pytest", "-q", "-m", "store");
        pytest.environment().put("ORDINAL_TEST_ADDRESSES", cluster.addresses().getFirst());
        assertThat(Program.run(0, pytest)).contains(" passed").doesNotContain(" skipped");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theSchedulerAndTheAsyncioClientSurviveTheLeader(boolean isRecent) throws Exception {
    Python.requireDebian();
    String interpreter = isRecent ? Python.recent() : Python.DEBIAN;
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder, 3);
    try (LocalCluster cluster = LocalCluster.start(Ordinal.launcher(), layout, false)) {
      ProcessBuilder pytest =
          Python.of(Python.PACKAGE, interpreter, "-m", "pytest", "-q", "-m", "failover");
      String replicas =
          cluster.replicas().stream()
              .map(replica -> replica.node() + "=" + replica.pid())
              .collect(joining(","));
      pytest.environment().put("ORDINAL_TEST_ADDRESSES", String.join(",", cluster.addresses()));
      pytest.environment().put("ORDINAL_TEST_REPLICAS", replicas);
      assertThat(Program.run(0, pytest)).contains(" passed").doesNotContain(" skipped");
    }
  }

  @Test
  @Tag("chaos")
  @Tag("long")
  @Tag("heavy")
  void itPassesTheCheckersOfChaos() throws Exception {
    Path python = folder.resolve("python");
    Program.script(python, Python.EXPORT + "exec '%s' \"$@\"".formatted(Python.recent()));
    String said =
        LabScript.run(
            Ordinal.script().toString(),
            "chaos",
            "--python=" + python,
            "--seed=1",
            "--nodes=3",
            "--clients=4",
            "--seconds=20",
            "--faults=kill-leader,pause-leader,cut-leader",
            "--report=" + folder.resolve("report"));
    System.out.print(said);
    assertThat(said).contains("--python " + python, "1 passed");
  }
}
