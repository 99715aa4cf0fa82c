package dev.ordinal.agent.runtime;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessFamilyTest {
  @Test
  void aNoteThatACrashLeftEmptyIsIgnored(@TempDir Path folder) throws IOException {
    new ProcessFamily(ProcessHandle.current(), Optional.empty()).note(folder);
    try (Stream<Path> notes = Files.list(folder)) {
      Files.writeString(notes.findFirst().orElseThrow(), "");
    }

    assertThatCode(() -> ProcessFamily.killNoted(folder)).doesNotThrowAnyException();
  }
}
