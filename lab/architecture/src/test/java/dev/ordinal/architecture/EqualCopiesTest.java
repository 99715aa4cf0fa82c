package dev.ordinal.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Consensus and the journal both use RocksDB, and must not depend on each other. So each has a copy
 * of the two classes that interpret RocksDB's files and errors. A fix must reach both.
 */
class EqualCopiesTest {
  private static final Path PROJECT = Path.of("..", "..");

  @ParameterizedTest
  @ValueSource(strings = {"Manifest.java", "Trouble.java"})
  void theCopiesDifferOnlyInTheirPackage(String file) throws IOException {
    assertThat(lines("journal/src/main/java/dev/ordinal/journal/store", file))
        .containsExactlyElementsOf(
            lines("consensus/src/main/java/dev/ordinal/consensus/log", file));
  }

  private static List<String> lines(String folder, String file) throws IOException {
    return Files.readAllLines(PROJECT.resolve(folder).resolve(file)).stream()
        .filter(line -> !line.startsWith("package "))
        .toList();
  }
}
