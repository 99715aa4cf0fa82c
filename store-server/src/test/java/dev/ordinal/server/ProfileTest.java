package dev.ordinal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.server.config.FileDefaults;
import dev.ordinal.server.config.JvmMemory;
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
  void aServerTakesAtLeastTheMemoryOfItsDirectorysProfile() throws IOException {
    Path dir = folder.resolve("data");
    Formatting.founder(dir, UUID.randomUUID(), 1, TestCluster.loopback(1), Profile.LARGE);
    String node = "dir=%s\nnode=1\n".formatted(dir);
    assertThat(mib(node)).isEqualTo(2048);
    assertThat(mib(node + "Profile=small")).isEqualTo(2048);
    assertThat(mib(node + "memory=2.25 GB")).isEqualTo(2304);
    assertThatThrownBy(() -> mib(node, "--memory", "1g"))
        .hasMessage(
            "--memory is 1024 MiB, and the profile large needs at least 2048 MiB; give more");
  }

  private long mib(String file, String... options) throws IOException {
    Path config = Files.writeString(folder.resolve("server.conf"), file);
    ServerCommand server = new ServerCommand(Stores.DIRECT);
    CommandLine line = new CommandLine(server).setCaseInsensitiveEnumValuesAllowed(true);
    String[] named = {"--config", config.toString()};
    line.setDefaultValueProvider(FileDefaults.of(named, line.getCommandSpec())).parseArgs(options);
    return server.config(new JvmMemory(1L << 30, 1L << 30, 1L << 32)).memory().totalMib();
  }
}
