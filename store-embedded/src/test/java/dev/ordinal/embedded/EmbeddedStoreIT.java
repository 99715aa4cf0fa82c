package dev.ordinal.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import dev.ordinal.client.Key;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("store")
class EmbeddedStoreIT {
  private static final Key KEY = Key.of("greeting");

  @TempDir private Path folder;

  private static void put(EmbeddedStore store, String text) {
    store.client().commit(Transaction.blind().put(KEY, Value.of(text)).build()).orThrow();
  }

  private static String get(EmbeddedStore store) {
    return store.client().snapshot().get(KEY).orElseThrow().value().text();
  }

  @Test
  void threeReplicasOutliveTheirLeaderAndARestartOfAll() {
    List<String> addresses;
    try (EmbeddedStore store = EmbeddedStore.start(folder, 3)) {
      addresses = store.addresses();
      int first = store.awaitLeader();
      store.stopReplica(first);
      put(store, "hello");

      store.stopReplica(store.awaitFollower());
      assertThatThrownBy(store::awaitLeader).hasMessageContaining("1 of 3 replicas are running");
      store.startReplica(first);
      assertThatThrownBy(() -> store.startReplica(first)).hasMessageContaining("running already");
      assertThat(get(store)).isEqualTo("hello");
    }
    try (EmbeddedStore store = EmbeddedStore.start(folder, 3)) {
      assertThat(store.addresses()).isEqualTo(addresses);
      assertThat(get(store)).isEqualTo("hello");
    }
  }

  @Test
  void aSingleReplicaMovesIfItsPortIsTaken() throws IOException {
    int port;
    try (EmbeddedStore store = EmbeddedStore.start(folder, 1)) {
      port = URI.create("//" + store.addresses().getFirst()).getPort();
      put(store, "hello");
    }
    try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
        EmbeddedStore store = EmbeddedStore.start(folder, 1)) {
      put(store, get(store) + " again");
      assertThat(get(store)).isEqualTo("hello again");
    }
  }

  @Test
  void aRefusedStartSaysWhyAndHarmsNoRunningStore() {
    assertThatThrownBy(() -> EmbeddedStore.start(2)).hasMessageContaining("1 or 3 replicas, not 2");
    try (EmbeddedStore store = EmbeddedStore.start(folder, 1)) {
      assertThatThrownBy(() -> EmbeddedStore.start(folder, 3)).hasMessageContaining("is 1, not 3");
      assertThatThrownBy(() -> EmbeddedStore.start(folder, 1)).hasMessageContaining("in use");
      put(store, "hello");
    }
  }

  @Test
  void aClosedStoreStaysClosedEvenIfItsCallerWasInterrupted() {
    EmbeddedStore store = EmbeddedStore.start();
    put(store, "hello");
    Thread.currentThread().interrupt();
    store.close();
    assertThat(Thread.interrupted()).isTrue();
    store.close();

    assertThat(store.folder()).doesNotExist();
    assertThatThrownBy(() -> store.startReplica(1)).hasMessage("the store is closed");
  }

  @Test
  void aProgramWithoutJvmFlagsIsLeftWithNoThreadAndNoFile() throws Exception {
    Path temporary = Files.createDirectory(folder.resolve("tmp"));
    runHost(System.getProperty("java.class.path"), temporary);
    assertThat(temporary).isEmptyDirectory();
  }

  /** In a fat jar, the service files of gRPC's other jars may replace those of its core. */
  @Test
  void aProgramNeedsNoServiceFilesOfGrpcCore() throws Exception {
    String classPath = System.getProperty("java.class.path");
    String core =
        Splitter.on(File.pathSeparator)
            .splitToStream(classPath)
            .filter(jar -> jar.contains("grpc-core-"))
            .findFirst()
            .orElseThrow();
    Path copy = Files.copy(Path.of(core), folder.resolve("core.jar"));
    try (FileSystem jar = FileSystems.newFileSystem(copy)) {
      Files.delete(jar.getPath("META-INF/services/io.grpc.NameResolverProvider"));
      Files.delete(jar.getPath("META-INF/services/io.grpc.LoadBalancerProvider"));
    }
    runHost(classPath.replace(core, copy.toString()), folder);
  }

  private void runHost(String classPath, Path temporary) throws Exception {
    Path output = folder.resolve("output");
    Process program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                classPath,
                Host.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(program.waitFor()).as(Files.readString(output)).isZero();
    } finally {
      program.destroyForcibly();
    }
  }

  /** Embeds a store, and fails if a thread stays. */
  static final class Host {
    /** The JDK's pools. Its reaper idles for a minute after RocksDB has run {@code ldd}. */
    private static final String OF_THE_JDK = "ForkJoinPool.commonPool.*|process reaper";

    private Host() {}

    public static void main(String[] arguments) throws InterruptedException {
      Set<Thread> before = Thread.getAllStackTraces().keySet();
      try (EmbeddedStore store = EmbeddedStore.start(3)) {
        var _ = store.client().mirror(List.of(KEY));
        var _ = store.client().lease(Duration.ofMinutes(1));
        put(store, "hello");
      }
      for (Thread thread : Thread.getAllStackTraces().keySet()) {
        if (!before.contains(thread) && !thread.getName().matches(OF_THE_JDK)) {
          assertThat(thread.join(Duration.ofSeconds(30))).as(thread.getName()).isTrue();
        }
      }
    }
  }
}
