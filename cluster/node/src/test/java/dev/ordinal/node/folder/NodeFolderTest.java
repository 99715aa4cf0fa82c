package dev.ordinal.node.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.model.Realm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeFolderTest {
  private static final NodeSettings SETTINGS =
      new NodeSettings(
          "a",
          Role.SERVER,
          new Endpoints("::1", Map.of(Port.DNS, 53)),
          new Networking(Optional.of("::"), List.of("a.example", "b.example"), false),
          "shop",
          new Realm("eu-west-1", "1"),
          Duration.ofDays(90),
          true,
          List.of("--attribute", "rack=a b"));

  private final NodeFolder folder;

  NodeFolderTest(@TempDir Path dir) {
    this.folder = new NodeFolder(dir);
  }

  @Test
  void settingsSurviveAnEditorOfWindows() throws IOException {
    folder.save(SETTINGS);
    Files.writeString(
        folder.settingsFile(),
        Files.readString(folder.settingsFile()).replace("\n", " \r\n"),
        StandardCharsets.UTF_16);
    assertThat(folder.settings()).isEqualTo(SETTINGS);
  }

  @ParameterizedTest
  @CsvSource({
    "agnet=true,unknown settings: agnet",
    "name=b,is set twice",
    "port.join=x,must be a number",
    "port.join=0,must be from 1",
    "follow-route=true,is for workers",
    "tls-name=a b,is no address",
    "agent,is not KEY=VALUE"
  })
  void aWrongLineIsNamed(String line, String cause) throws IOException {
    Files.writeString(folder.settingsFile(), SettingsText.format(SETTINGS) + line);
    assertThatThrownBy(folder::settings).hasMessageContainingAll("node.conf", cause);
  }

  @Test
  void aRepeatedSetupKeepsOnlyTheMachinesKey() throws IOException {
    try (FolderChange change = FolderChange.begin(folder)) {
      change.startOver();
      Stream.of(folder.machineKey(), folder.authorityKey(), folder.replica().resolve("half"))
          .forEach(file -> PrivateFiles.write(file, "x"));
    }
    try (FolderChange change = FolderChange.begin(folder)) {
      change.startOver();
    }
    assertThat(folder.machineKey()).exists();
    assertThat(folder.authorityKey()).doesNotExist();
    assertThat(folder.replica()).doesNotExist();
  }

  @Test
  void aSetupNeverDeletesANodeThatLostItsSettings() throws IOException {
    try (FolderChange change = FolderChange.begin(folder)) {
      change.startOver();
      change.finish(SETTINGS);
      Files.delete(folder.settingsFile());
      assertThatThrownBy(change::startOver).hasMessageContaining("restore that file");
    }
  }
}
