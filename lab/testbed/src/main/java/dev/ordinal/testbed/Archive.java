package dev.ordinal.testbed;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds the built packages, and keeps one unpacked archive with AOT caches for all tests. */
public final class Archive {
  private static final String PACKAGES = "packaging/release/target";
  private static final String INSTALL =
      """
      rm -rf ordinal
      mkdir ordinal
      for archive; do tar -xzf "$archive" -C ordinal --strip-components=1; done
      ordinal/config/learn
      """;

  private Archive() {}

  /** Makes the caches before any test runs. Beside tests, that takes several times as long. */
  public static void main(String[] args) {
    System.out.println("the programs of tests are in " + home());
  }

  /** Returns the archive for production. */
  public static Path product() throws IOException {
    return built("ordinal-", ".tar.gz");
  }

  /** Returns the archive without the cluster manager. */
  public static Path store() throws IOException {
    return built("ordinal-store-", ".tar.gz");
  }

  /** Returns the archive that adds the verbs of the lab. */
  public static Path lab() throws IOException {
    return built("ordinal-lab-", ".tar.gz");
  }

  public static Path debianPackage() throws IOException {
    return built("ordinal_", ".deb");
  }

  /**
   * Returns the folder of both unpacked archives. Tests must not change it. The first caller after
   * a build unpacks them and makes the caches, while callers in other JVMs wait.
   */
  public static synchronized Path home() {
    Path folder = project().resolve("lab/testbed/target/unpacked");
    try (FileChannel lock =
            FileChannel.open(Files.createDirectories(folder).resolve("lock"), CREATE, WRITE);
        var _ = lock.lock()) {
      update(folder);
      return folder.resolve("ordinal");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot unpack the archives into " + folder, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while unpacking into " + folder, e);
    }
  }

  private static void update(Path folder) throws IOException, InterruptedException {
    ProcessBuilder install = Program.of(folder, "sh", "-ec", INSTALL, "sh");
    List<String> versions = new ArrayList<>();
    for (Path archive : List.of(product(), lab())) {
      install.command().add(archive.toString());
      versions.add(archive + " " + Files.size(archive) + " " + Files.getLastModifiedTime(archive));
    }
    Path stamp = folder.resolve("made-of");
    if (!Files.exists(stamp) || !Files.readAllLines(stamp).equals(versions)) {
      Files.deleteIfExists(stamp);
      Program.run(0, install);
      Files.write(stamp, versions);
    }
  }

  /** Returns the newest package whose name has a version between these two texts. */
  private static Path built(String begin, String end) throws IOException {
    Path folder = Files.createDirectories(project().resolve(PACKAGES));
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.getFileName().toString().matches(begin + "[0-9].*" + end))
          .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
          .orElseThrow(() ->
              new IllegalStateException(
                  "%s has no %s*%s; run 'mvn package -Ppackages'".formatted(folder, begin, end)));
    }
  }

  private static Path project() {
    Path start = Path.of("").toAbsolutePath();
    for (Path folder = start; folder != null; folder = folder.getParent()) {
      if (Files.exists(folder.resolve("lab/testbed/pom.xml"))) {
        return folder;
      }
    }
    throw new IllegalStateException(start + " is in no checkout; run the test in its module");
  }
}
