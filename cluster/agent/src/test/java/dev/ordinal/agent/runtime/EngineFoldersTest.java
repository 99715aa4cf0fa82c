package dev.ordinal.agent.runtime;

import static dev.ordinal.agent.testing.SamplePayloads.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class EngineFoldersTest {
  private static JsonNode info(String address) {
    return json(
        """
        {'DockerRootDir': '/docker', 'Driver': 'overlayfs', 'Containerd': {'Address': '%s'},
         'DriverStatus': [['driver-type', 'io.containerd.snapshotter.v1']]}
        """
            .formatted(address));
  }

  @TempDir private Path machine;

  private void write(String file, String text) throws IOException {
    Files.createDirectories(machine.resolve(file).getParent());
    Files.writeString(machine.resolve(file), text);
  }

  @Test
  void theClassicStoreIsInDockersFolder() throws IOException {
    write("docker/id", "");
    assertThat(
            EngineFolders.of(json("{'DockerRootDir': '/docker', 'Driver': 'overlay2'}"), machine)
                .images())
        .containsExactly(machine.resolve("docker/overlay2"));
  }

  @ParameterizedTest
  @CsvSource({
    "/run/containerd/containerd.sock, var/lib/containerd",
    "/run/a.sock, a",
    "/var/run/b.sock, b"
  })
  void theStoreOfContainerdIsWhereItsSettingsSay(String address, String folder) throws IOException {
    write("docker/id", "");
    write(folder + "/id", "");
    write("etc/containerd/config.toml", "#root = \"/old\"\n[plugins.x]\n  root = \"/plugin\"\n");
    write("proc/1/cmdline", "/usr/bin/containerd\0");
    write(
        "proc/2/cmdline", String.join("\0", "containerd", "--root=/a", "--address", "/run/a.sock"));
    write("proc/3/cmdline", String.join("\0", "containerd", "--config", "/b.toml"));
    write("b.toml", "root = '/b'\n[debug]\n  address = '/d'\n[grpc]\n  address = '/run/b.sock'\n");

    EngineFolders found = EngineFolders.of(info(address), machine);

    assertThat(found.images()).map(Path::getParent).containsOnly(machine.resolve(folder));
    assertThat(found.others()).containsExactly(machine.resolve("docker"));
  }
}
