package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.testbed.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command for a release says what is wrong before it builds anything. */
@Tag("release")
class ReleaseRefusalsIT {
  private static final String WHEEL = "client/python/pyproject.toml";

  private SourceCopy sources;
  private Path release;

  @BeforeEach
  void copy(@TempDir Path folder) throws Exception {
    sources =
        SourceCopy.of(
            folder.resolve("sources"),
            "pom.xml",
            "packaging/scripts",
            "packaging/release/charts",
            "base/terminal/src/main/java/dev/ordinal/terminal/Verb.java",
            WHEEL);
    release = folder.resolve("release");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pom.xml", "untracked.txt"})
  void aDirtyTreeIsRefusedWithItsFiles(String file) throws Exception {
    Program.run(0, sources.command("sh", "-c", "echo >>" + file));

    assertThat(Program.run(2, sources.release(release))).contains("from a clean commit", file);
    assertThat(release).doesNotExist();
  }

  @Test
  void aTagOfAnotherVersionIsRefused() throws Exception {
    Program.run(0, sources.command("git", "update-ref", "refs/tags/v0.0.1", "HEAD"));

    assertThat(Program.run(2, sources.release(release))).contains("has the tag v0.0.1");
  }

  @ParameterizedTest
  @ValueSource(strings = {WHEEL, "packaging/release/charts/ordinal/Chart.yaml"})
  void aPackageOfAnotherVersionIsRefused(String name) throws Exception {
    Path file = sources.folder().resolve(name);
    Files.writeString(
        file, Files.readString(file).replaceFirst("(?m)(?<=^version.{2,4})\\d+", "99"));
    sources.commit();

    assertThat(Program.run(2, sources.release(release)))
        .contains(name + " needs the line: version");
  }

  /** The versions are checked first, so this also shows that the project's versions agree. */
  @Test
  void aFolderWithFilesIsLeftAlone() throws Exception {
    Path kept = Files.writeString(Files.createDirectory(release).resolve("kept"), "mine");

    assertThat(Program.run(2, sources.release(release))).contains("is not empty");
    assertThat(kept).hasContent("mine");
  }
}
