package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.backup.BackupMain;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.cli.OrdinalMain;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.PlainJvm;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A store of 0.6.0, which has no pools, gets them while that release's programs use it. */
@Tag("upgrade")
@Tag("heavy")
class PoolUpgradeIT {
  /** The release 0.6.0. */
  private static final Release OLD = Release.named("d8edac7b");

  private static final Key POOL = Key.of("node");
  private static final Key COUNT = Key.of("count");
  private static final Transaction PLACEMENT =
      Transaction.blind()
          .createPool(POOL, Amounts.of("cpu", 4))
          .allocate(Key.of("task"), Value.of("web"), Demand.of(Amounts.of("cpu", 3), POOL))
          .build();

  private final Launcher current = Ordinal.launcher();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @Test
  void poolsBeginAfterTheLastUpgradeAndOldProgramsCannotBreakThem() throws Exception {
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder.resolve("store"), 3);
    try (LocalCluster cluster = LocalCluster.start(OLD.launcher(), layout, false);
        OrdinalClient client = Store.connect(cluster.addresses())) {
      String store = "--addresses=" + String.join(",", cluster.addresses());
      Path said = folder.resolve("follower.log");
      Process follower =
          old(BackupMain.class, "save", backup(), "--follow", store)
              .redirectOutput(said.toFile())
              .start();
      try {
        await().until(() -> Files.readString(said), text -> text.contains("following the journal"));
        upgradeUnderLoad(cluster, client);
        Program.run(0, old(BackupMain.class, "save", backup(), store));
        client.commit(PLACEMENT).orThrow();
        await().until(() -> !follower.isAlive());
        assertThat(follower.exitValue()).isOne();
        assertThat(said).content().contains("resource pools", "use version 0.7");
      } finally {
        follower.destroyForcibly();
      }
      continueTheBackup(store, client.snapshot().order());
      useAnOldClient(store, client);
      MixedVersionsIT.assertThatAllAgreeUnder(2, cluster, client);
    }
  }

  private void upgradeUnderLoad(LocalCluster cluster, OrdinalClient client) throws Exception {
    client
        .commit(Transaction.blind().createCounter(COUNT, new Counter(0, 0, Long.MAX_VALUE)).build())
        .orThrow();
    AtomicBoolean isOver = new AtomicBoolean();
    FutureTask<Long> load = new FutureTask<>(() -> commitUntil(isOver, client));
    Thread.ofPlatform().daemon().start(load);
    try {
      for (int node = 1; node <= 2; node++) {
        cluster.restart(node, current);
        MixedVersionsIT.assertThatAllAgreeUnder(node, cluster, client);
        assertThat(client.commit(PLACEMENT)).asString().contains("needs version 0.7", "3]");
      }
      MixedVersionsIT.assertThatAllAgreeUnder(3, cluster, client);
      assertThat(client.commit(PLACEMENT)).isInstanceOf(Outcome.Invalid.class);
      cluster.restart(3, current);
      MixedVersionsIT.awaitLevel(FeatureLevel.NEWEST.version(), cluster.addresses(), client);
      MixedVersionsIT.assertThatAllAgreeUnder(1, cluster, client);
    } finally {
      isOver.set(true);
    }
    long acknowledged = load.get();
    assertThat(client.snapshot().get(COUNT).orElseThrow().counter().value())
        .isEqualTo(acknowledged)
        .isPositive();
  }

  /** The entries are large enough to be compressed, which an old replica could not read. */
  private static long commitUntil(AtomicBoolean isOver, OrdinalClient client) {
    Transaction write =
        Transaction.blind().add(COUNT, 1).put(Key.of("large"), Value.of("x".repeat(5_000))).build();
    long count = 0;
    for (; !isOver.get(); count++) {
      client.commit(write).orThrow();
    }
    return count;
  }

  private void continueTheBackup(String store, OrderId withPool) throws Exception {
    Program.run(0, old(BackupMain.class, "verify", backup()));
    assertThat(Program.run(1, old(BackupMain.class, "save", backup(), store)))
        .contains("use version 0.7");
    Process follower =
        Ordinal.command("backup", "save", backup(), "--follow", store)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("new.log").toFile())
            .start();
    try {
      await()
          .pollInterval(Duration.ofSeconds(1))
          .until(() ->
              BackupMain.commandLine()
                      .execute(
                          "restore",
                          backup(),
                          "--to=" + withPool,
                          "--data=" + folder.resolve("new"))
                  == 0);
    } finally {
      follower.destroy();
      follower.waitFor();
    }
    assertThatTheOldRestoreRefuses();
    assertThat(BackupMain.commandLine().execute("save", backup(), store)).isZero();
    assertThatTheOldRestoreRefuses();
    assertThat(BackupMain.commandLine().execute("verify", backup())).isZero();
  }

  private void assertThatTheOldRestoreRefuses() throws Exception {
    ProcessBuilder restore =
        old(
            BackupMain.class,
            "restore",
            backup(),
            "--to=latest",
            "--data=" + folder.resolve("old"));
    assertThat(Program.run(BackupException.Kind.DAMAGED.exitCode(), restore))
        .contains("does not know: use a newer version");
  }

  private static void useAnOldClient(String store, OrdinalClient client) throws Exception {
    // On a busy machine, a new JVM needs more than the default of ten seconds.
    String timeout = "--timeout=120";
    Program.run(1, old(OrdinalMain.class, "put", "node", "x", store, timeout));
    Program.run(1, old(OrdinalMain.class, "delete", "node", store, timeout));
    Program.run(0, old(OrdinalMain.class, "put", "task", "running", store, timeout));
    assertThat(Program.run(0, old(OrdinalMain.class, "export", "node", store, timeout)))
        .contains("\"value\":{\"text\":\"cpu=3/4 allocations=1\"}");
    Program.run(0, old(OrdinalMain.class, "delete", "task", store, timeout));
    assertThat(client.snapshot().get(POOL).orElseThrow().pool())
        .hasToString("cpu=0/4 allocations=0");
  }

  private String backup() {
    return folder.resolve("backup").toString();
  }

  private static ProcessBuilder old(Class<?> main, String... words) throws IOException {
    return new ProcessBuilder(PlainJvm.launcher(OLD.classPath(), main).command(List.of(words)))
        .redirectErrorStream(true);
  }
}
