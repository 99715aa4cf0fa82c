package dev.ordinal.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.server.config.FileDefaults;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ProfileTest {
  @TempDir private Path folder;

  @Test
  void aServerTakesTheProfileOfItsDirectoryUnlessItIsGivenOne() throws IOException {
    Path dir = folder.resolve("data");
    Formatting.founder(dir, UUID.randomUUID(), 1, TestCluster.loopback(1), Profile.LARGE);
    String node = "dir=%s\nnode=1\n".formatted(dir);
    assertThat(profile(node)).isEqualTo(Profile.LARGE);
    assertThat(profile(node + "Profile=small")).isEqualTo(Profile.SMALL);
    assertThat(profile(node, "--profile", "small")).isEqualTo(Profile.SMALL);
  }

  private Profile profile(String file, String... options) throws IOException {
    Path config = Files.writeString(folder.resolve("server.conf"), file);
    ServerCommand server = new ServerCommand(Stores.DIRECT);
    CommandLine line = new CommandLine(server).setCaseInsensitiveEnumValuesAllowed(true);
    String[] named = {"--config", config.toString()};
    line.setDefaultValueProvider(FileDefaults.of(named, line.getCommandSpec())).parseArgs(options);
    return server.config().profile();
  }
}
