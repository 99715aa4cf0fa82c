package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code ./ordinal} gives to the JVM. A script that prints its arguments stands for that. */
class LauncherTest {
  @TempDir Path folder;

  @BeforeEach
  void install() throws IOException {
    for (String inner : List.of("lib", "config", "runtime/bin")) {
      Files.createDirectories(folder.resolve(inner));
    }
    for (String file : List.of("ordinal", "config/lab", "config/help.txt")) {
      Files.copy(Page.PROJECT.resolve(file), folder.resolve(file));
    }
    Path java = Files.writeString(folder.resolve("runtime/bin/java"), "#!/bin/sh\necho \"$@\"\n");
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    Files.createFile(folder.resolve("server.aot"));
  }

  /** The JVM takes a class from the cache, whatever stands first on the class path. */
  @ParameterizedTest
  @ValueSource(strings = {"server", "faulty"})
  void aReplicaWithPlantedClassesRunsWithoutTheCacheOfClasses(String verb) throws Exception {
    assertThat(arguments("", verb)).contains("-XX:AOTCache=");
    assertThat(arguments("planted", verb)).contains("-cp planted:").doesNotContain("-XX:AOTCache=");
  }

  private String arguments(String patch, String verb) throws IOException, InterruptedException {
    return Program.run(
        0, Program.of(folder, "env", "ORDINAL_PATCH=" + patch, "bash", "ordinal", verb));
  }
}
