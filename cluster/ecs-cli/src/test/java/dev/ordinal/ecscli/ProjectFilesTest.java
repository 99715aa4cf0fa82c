package dev.ordinal.ecscli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.ecscli.compose.ComposeOptions;
import dev.ordinal.ecscli.compose.ComposeProject;
import dev.ordinal.ecscli.compose.Definition;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectFilesTest {
  private static final String COMPOSE =
      """
      services:
        web:
          image: any
          command: >
            echo
            ${WORD}
      """;

  @TempDir private Path folder;

  private Definition read() {
    var usual =
        new ComposeOptions(
            List.of(), List.of(), List.of(), Optional.empty(), Optional.empty(), Optional.empty());
    return new ComposeProject(usual, ProjectFiles.context(folder, Map.of())).read().definition();
  }

  private void save(String mark, String lineEnd, Charset charset) throws IOException {
    Files.writeString(
        folder.resolve("compose.yaml"), mark + COMPOSE.replace("\n", lineEnd), charset);
    Files.writeString(folder.resolve(".env"), mark + "WORD=\tgrün\t" + lineEnd, charset);
  }

  @Test
  void filesAreReadAsEditorsSaveThem() throws IOException {
    for (Charset charset :
        List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
      boolean needsMark = !charset.equals(StandardCharsets.UTF_8);
      for (String mark : needsMark ? List.of("\uFEFF") : List.of("", "\uFEFF")) {
        for (String lineEnd : List.of("\n", "\r\n")) {
          save(mark, lineEnd, charset);
          assertThat(read().containerDefinitions().getFirst().command())
              .containsExactly("echo", "grün");
        }
      }
    }
  }

  @Test
  void anotherEncodingOrAHugeFileIsRefusedByName() throws IOException {
    save("", "\n", StandardCharsets.ISO_8859_1);
    assertThatThrownBy(this::read).hasMessageContainingAll(".env line 1", "save the file as UTF-8");
    Files.write(folder.resolve(".env"), new byte[5 << 20]);
    assertThatThrownBy(this::read).hasMessageContainingAll("at most 4 MiB", ".env");
  }

  @Test
  void aFolderCalledDotEnvIsNoFileOfVariables() throws IOException {
    Files.writeString(folder.resolve("compose.yaml"), COMPOSE);
    Files.createDirectory(folder.resolve(".env"));
    assertThat(read().containerDefinitions().getFirst().command()).containsExactly("echo");
  }
}
