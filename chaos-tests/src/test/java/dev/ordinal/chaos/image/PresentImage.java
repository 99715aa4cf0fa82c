package dev.ordinal.chaos.image;

import dev.ordinal.testbed.Archive;
import java.nio.file.Path;
import java.util.List;
import org.testcontainers.images.builder.ImageFromDockerfile;

/** The image that users build, with the libraries of the archive. */
final class PresentImage {
  private static final Path PROJECT = Path.of("..");
  private static final String DISTRIBUTION = "packaging/distribution/target/ordinal/";

  /** A variable of the environment and an argument of the build: what the image begins with. */
  private static final String BASE = "ORDINAL_BASE";

  private PresentImage() {}

  /** Builds it and returns its name. */
  static String build() {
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
    for (String folder : List.of("lib", "kubernetes", "lab", "native")) {
      image.withFileFromPath(DISTRIBUTION + folder, Archive.home().resolve(folder));
    }
    String base = System.getenv(BASE);
    return (base == null ? image : image.withBuildArg(BASE, base)).get();
  }
}
