package dev.ordinal.ci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How CI gets a Maven that can build the project. A script stands for the installed one. */
@Tag("build")
class FindMavenIT {
  private static final Path ROOT = Path.of("..", "..").toAbsolutePath();

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"3.10.0", "3.11.1", "4.0.0-rc-5"})
  void aMavenThatIsNewEnoughIsKept(String version) throws Exception {
    assertThat(findWith(version)).isEqualTo(folder);
    assertThat(folder.resolve("goals")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.8.7", "3.9.16"})
  void anOlderMavenDownloadsANewerOne(String version) throws Exception {
    Path found = findWith(version);

    assertThat(found).startsWithRaw(folder.resolve("download")).hasFileName("bin");
    assertThat(folder.resolve("goals")).content().contains(":unpack", "apache-maven:3.10.");
  }

  @Test
  void theOldestMavenThatIsKeptIsTheOneThatTheBuildRequires() throws IOException {
    String required =
        Files.readString(ROOT.resolve("pom.xml"))
            .replaceFirst("(?s).*<requireMavenVersion>\\s*<version>\\[([0-9.]+),.*", "$1");

    assertThat(ROOT.resolve(".ci/find-maven")).content().contains("oldest=" + required + " ");
  }

  private Path findWith(String version) throws IOException, InterruptedException {
    Path maven = folder.resolve("mvn");
    Files.writeString(
        maven,
        """
        #!/bin/sh
        if [ "$2" = --version ]; then echo "Apache Maven %s (abc)"; else echo "$*" >'%s'; fi
        """
            .formatted(version, folder.resolve("goals")));
    assertThat(maven.toFile().setExecutable(true)).isTrue();
    ProcessBuilder script =
        new ProcessBuilder(
            ROOT.resolve(".ci/find-maven").toString(), folder.resolve("download").toString());
    script.environment().put("PATH", folder + ":" + System.getenv("PATH"));
    Process process = script.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return Path.of(output.strip());
  }
}
