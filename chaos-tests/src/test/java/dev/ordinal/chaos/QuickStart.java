package dev.ordinal.chaos;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.server.ServerMain;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * Starts the classes under test with little work: the compiler is simple, no class is verified,
 * RocksDB's library is unpacked already, and classes of jars come from a CDS archive. The first
 * test that asks prepares these for all others.
 */
final class QuickStart {
  private static final List<String> JAVA =
      List.of(
          Path.of(System.getProperty("java.home"), "bin", "java").toString(),
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1");

  private static final String JARS =
      classPath().filter(QuickStart::isJar).collect(joining(File.pathSeparator));

  /** An archive takes no folders, and fits a class path that begins with its own. */
  private static final String CLASS_PATH =
      Stream.concat(Stream.of(JARS), classPath().filter(entry -> !isJar(entry)))
          .collect(joining(File.pathSeparator));

  private static final Path FOLDER = Path.of("target", "quick-start").toAbsolutePath();
  private static final Path ARCHIVE = FOLDER.resolve("classes.jsa");

  private QuickStart() {}

  /** Starts {@code main} with JVM options such as {@code -Xmx192m}. */
  static Launcher of(Class<?> main, String... options) {
    try {
      prepareOnce();
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException("cannot prepare " + FOLDER, e);
    }
    return launcher(main, "-XX:SharedArchiveFile=" + ARCHIVE, options);
  }

  private static Launcher launcher(Class<?> main, String sharing, String... options) {
    List<String> words = new ArrayList<>(java(options));
    words.addAll(
        List.of(
            sharing,
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote",
            "-Djava.library.path=" + FOLDER,
            "-cp",
            CLASS_PATH,
            main.getName()));
    return new Launcher(words, List.of());
  }

  private static synchronized void prepareOnce() throws IOException, InterruptedException {
    Path stamp = Files.createDirectories(FOLDER).resolve("made-of");
    String sources =
        classPath()
            .filter(QuickStart::isJar)
            .map(jar -> jar + " " + new File(jar).lastModified())
            .collect(joining("\n", Runtime.version() + "\n", "\n"));
    try (FileChannel lock = FileChannel.open(FOLDER.resolve("lock"), CREATE, WRITE);
        var _ = lock.lock()) {
      if (!Files.exists(stamp) || !Files.readString(stamp).equals(sources)) {
        Files.deleteIfExists(stamp);
        unpackRocksDb();
        archive(classesOfAReplica());
        Files.writeString(stamp, sources);
      }
    }
  }

  private static void unpackRocksDb() throws IOException {
    String name = Environment.getJniLibraryFileName("rocksdb");
    try (InputStream library = RocksDB.class.getResourceAsStream("/" + name)) {
      Files.write(FOLDER.resolve(name), Objects.requireNonNull(library, name).readAllBytes());
    }
  }

  /** Lists what a replica loads up to its first commit. */
  private static Path classesOfAReplica() throws IOException, InterruptedException {
    Path list = FOLDER.resolve("classes.txt");
    Launcher listing = launcher(ServerMain.class, "-XX:DumpLoadedClassList=" + list, Servers.HEAP);
    Path data = Files.createTempDirectory(FOLDER, "store");
    try (LocalCluster store =
            LocalCluster.start(listing, LocalCluster.Layout.onFreePorts(data, 1), true);
        OrdinalClient client = Servers.connect(store)) {
      client.commit(Transaction.blind().put(Key.of("k"), Value.of("v")).build()).orThrow();
    }
    return list;
  }

  private static void archive(Path list) throws IOException, InterruptedException {
    Path said = FOLDER.resolve("archive.log");
    List<String> command =
        java(
            "-Xshare:dump",
            "-XX:SharedClassListFile=" + list,
            "-XX:SharedArchiveFile=" + ARCHIVE,
            "-cp",
            JARS);
    Process dump =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(said.toFile()).start();
    assertThat(dump.waitFor()).as("exit code; see %s", said).isZero();
  }

  private static List<String> java(String... words) {
    return Stream.concat(JAVA.stream(), Stream.of(words)).toList();
  }

  private static Stream<String> classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator));
  }

  private static boolean isJar(String entry) {
    return entry.endsWith(".jar");
  }
}
