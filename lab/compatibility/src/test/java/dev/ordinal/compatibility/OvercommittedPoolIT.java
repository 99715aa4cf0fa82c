package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.testbed.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The clients of 0.7.0 expect no use beyond capacity. They see an overcommitted pool as full. */
class OvercommittedPoolIT {
  /** The release 0.7.0. */
  private static final Release OLD = Release.named("e34bc3db");

  private static final String JAVA =
      """
      import dev.ordinal.client.*;

      void main(String[] addresses) {
        try (OrdinalClient client = OrdinalClient.connect(List.of(addresses))) {
          Amounts gpu = Amounts.of("gpu", 1);
          ReadView view = client.mirror(List.of()).awaitCurrent().join();
          for (Row row : view.scan(KeyRange.prefix("node/")).toList()) {
            Demand demand = Demand.of(gpu, row.key());
            var task = Transaction.blind().allocate(Key.of("new"), Value.of(""), demand);
            var problem = client.commit(task.build()).poolRefusal(0).orElseThrow().problem();
            Pool pool = row.pool();
            IO.println(List.of(pool.capacity(), pool.used(), pool.isClosed(), problem));
          }
        }
      }
      """;

  private static final String PYTHON =
      """
      import sys
      from ordinal.store import Client, Demand, RefusedError, Transaction

      with Client(sys.argv[1]) as client:
          for row in client.scan("node/"):
              try:
                  client.commit(Transaction().allocate("new", "", Demand({"gpu": 1}, [row.key])))
              except RefusedError as error:
                  pool = row.pool
                  print(pool.free, pool.allocations, pool.is_closed, error.refusals[0].kind)
      """;

  @AutoClose private static final EmbeddedStore STORE = EmbeddedStore.start();

  @TempDir private Path folder;

  @BeforeAll
  static void overcommit() {
    Key shrunk = Key.of("node/a");
    Key closed = Key.of("node/b");
    Demand gpus = Demand.of(Amounts.of("gpu", 4), shrunk, closed);
    Transaction transaction =
        Transaction.blind()
            .createPool(shrunk, Amounts.parse("cpu=8 gpu=4"))
            .createPool(closed, Amounts.NONE)
            .allocate(Key.of("task"), Value.of(""), gpus.distinct(2).forced())
            .setCapacity(shrunk, "gpu", 2)
            .closePool(closed)
            .build();
    STORE.client().commit(transaction).orThrow();
  }

  @Test
  void theJavaClientSeesAFullPool() throws Exception {
    Files.writeString(folder.resolve("Old.java"), JAVA);
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder program =
        Program.of(
            folder,
            java,
            "-XX:TieredStopAtLevel=1",
            "-cp",
            OLD.classPath(),
            "Old.java",
            STORE.addresses().getFirst());

    assertThat(Program.run(0, program).lines())
        .containsSubsequence(
            "[cpu=8 gpu=4, gpu=4, false, EXHAUSTED]", "[gpu=4, gpu=4, true, CLOSED]");
  }

  @Test
  void thePythonClientSeesAFullPool() throws Exception {
    Python.requireDebian();
    ProcessBuilder program =
        Program.of(folder, Python.DEBIAN, "-c", PYTHON, STORE.addresses().getFirst());
    program
        .environment()
        .put("PYTHONPATH", OLD.folder().resolve("python.zip").toAbsolutePath().toString());

    assertThat(Program.run(0, program).lines())
        .containsSubsequence(
            "{'cpu': 8, 'gpu': 0} 1 False POOL_EXHAUSTED", "{'gpu': 0} 1 True POOL_CLOSED");
  }
}
