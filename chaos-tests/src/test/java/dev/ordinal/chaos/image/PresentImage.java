package dev.ordinal.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.testcontainers.images.builder.ImageFromDockerfile;

/** The image that users build, but of the classes under test: the distribution is built later. */
final class PresentImage {
  private static final Path PROJECT = Path.of("..");
  private static final String LIBRARIES = "packaging/distribution/target/ordinal/lib/";
  private static final String LABORATORY = "packaging/distribution/target/ordinal/lab/";

  /** A variable of the environment and an argument of the build: what the image begins with. */
  private static final String BASE = "ORDINAL_BASE";

  private PresentImage() {}

  /** Builds it and returns its name; {@code folder} takes what has to be packed before. */
  static String build(Path folder) {
    ImageFromDockerfile image = new ImageFromDockerfile().withTarget("lab");
    for (String file :
        List.of(
            "Dockerfile",
            "ordinal",
            "packaging/scripts/find-jdk",
            "packaging/scripts/help.txt",
            "packaging/scripts/jvm",
            "packaging/scripts/lab",
            "packaging/scripts/launcher",
            "packaging/scripts/supervise")) {
      image.withFileFromPath(file, PROJECT.resolve(file));
    }
    // RocksDB takes its library from the jar.
    image.withFileFromString("packaging/distribution/target/ordinal/native/none", "");
    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(Path::of)
        .filter(entry -> Files.exists(entry) && !entry.endsWith("test-classes"))
        .map(entry -> Files.isDirectory(entry) ? pack(entry, folder) : entry)
        .forEach(jar -> image.withFileFromPath(folder(jar) + jar.getFileName(), jar));
    String base = System.getenv(BASE);
    return (base == null ? image : image.withBuildArg(BASE, base)).get();
  }

  private static String folder(Path jar) {
    return jar.getFileName().toString().contains("chaos-tests") ? LABORATORY : LIBRARIES;
  }

  /** Packs {@code MODULE/target/classes} as {@code MODULE.jar}. */
  private static Path pack(Path classes, Path folder) {
    Path path = classes.toAbsolutePath();
    Path jar = folder.resolve(path.getName(path.getNameCount() - 3) + ".jar");
    ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
    int code =
        tool.run(System.out, System.err, "-c", "-f", jar.toString(), "-C", classes.toString(), ".");
    assertThat(code).as("packing %s", classes).isZero();
    return jar;
  }
}
