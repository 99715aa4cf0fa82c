package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The placer in examples/python, with the libraries of Debian. */
@Tag("manual")
class PythonExampleIT {
  private static final Path EXAMPLE = Page.PROJECT.resolve("examples/python");
  private static final Path PROTOS = Page.PROJECT.resolve("proto/src/main/protobuf");

  /** All tasks fit, however they are packed. */
  private static final int NODES = 11;

  private static final int TASKS = 120;

  /**
   * A placer that loses the answer to its first commit. It names the leader, and waits for the end
   * of its input.
   */
  private static final String LOSING =
      """
      import sys
      import placer
      from ordinal.store._replicas import Replicas, message
      attempt = Replicas._attempt
      async def lose(self, address, method, *rest):
          reply = await attempt(self, address, method, *rest)
          if method != "Store/Commit":
              return reply
          Replicas._attempt = attempt
          print((await self.call("Store/Status", message("StatusRequest"))).node, flush=True)
          sys.stdin.read()
          return await attempt(self, address, method, *rest)
      Replicas._attempt = lose
      placer.main()
      """;

  @TempDir private Path folder;
  private final List<Process> started = new ArrayList<>();

  @AfterEach
  void endPlacers() {
    started.forEach(Process::destroyForcibly);
  }

  @Test
  void everyProtoFileCompiles() throws Exception {
    Program.require("protoc", "ORDINAL_PROTOC");
    ProcessBuilder protoc =
        Program.of(folder, "protoc", "-I" + PROTOS, "--python_out=.", "--cpp_out=.");
    try (Stream<Path> files = Files.walk(PROTOS)) {
      files
          .map(Path::toString)
          .filter(file -> file.endsWith(".proto"))
          .forEach(protoc.command()::add);
    }
    Program.run(0, protoc);
  }

  @Test
  void competingPlacersCommitExactlyOnceAcrossAChangeOfLeader() throws Exception {
    Python.requireDebian();
    Files.copy(EXAMPLE.resolve("placer.py"), folder.resolve("placer.py"));
    Files.writeString(folder.resolve("losing.py"), LOSING);
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder.resolve("data"), 3);
    try (LocalCluster cluster = LocalCluster.start(Ordinal.launcher(), layout, false);
        OrdinalClient client = Store.connect(cluster.addresses())) {
      Program.run(0, python(cluster, "placer.py", "fill", "--nodes=" + NODES, "--tasks=" + TASKS));
      Process losing = start(python(cluster, "losing.py", "place", "a"));
      int leader = Integer.parseInt(losing.inputReader().readLine());
      Process rival = start(python(cluster, "placer.py", "place", "b"));
      List<String> said = new ArrayList<>(List.of(rival.inputReader().readLine()));

      cluster.replica(leader).kill();
      losing.getOutputStream().close();
      for (Process placer : started) {
        said.addAll(placer.inputReader().lines().toList());
        assertThat(placer.waitFor()).as("the placers said %s", said).isZero();
      }

      ReadView end = client.snapshot();
      assertThat(end.scan(KeyRange.prefix("placer/placed/")).map(PythonExampleIT::line))
          .hasSize(TASKS)
          .containsExactlyInAnyOrderElementsOf(
              said.stream().filter(line -> line.startsWith("task-")).toList());
      assertThat(
              end.scan(KeyRange.prefix("placer/node/"))
                  .mapToLong(row -> row.pool().free().get("cpu"))
                  .sum())
          .as("free CPUs")
          .isEqualTo(NODES * 32 - TASKS / 4 * (1 + 2 + 3 + 4));
    }
  }

  private static String line(Row placed) {
    return "%s on %s by %s"
        .formatted(placed.key(), placed.allocations().getFirst().pool(), placed.value().text())
        .replaceAll("placer/\\w+/", "");
  }

  private Process start(ProcessBuilder placer) throws IOException {
    started.add(placer.start());
    return started.getLast();
  }

  /** It knows only one replica. */
  private ProcessBuilder python(LocalCluster cluster, String... words) {
    ProcessBuilder python = Python.of(folder, Python.DEBIAN, words);
    python.environment().put("ORDINAL_ADDRESSES", cluster.addresses().getFirst());
    return python;
  }
}
