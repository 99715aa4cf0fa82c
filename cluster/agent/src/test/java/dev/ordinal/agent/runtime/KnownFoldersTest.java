package dev.ordinal.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownFoldersTest {
  @TempDir private Path folder;

  private KnownFolders nextAgent() {
    return new KnownFolders(folder.resolve("folders"));
  }

  @ParameterizedTest
  @CsvSource({
    "/srv, false",
    "/mnt/disk, true",
    "/mnt/disk/sub, false",
    "/mnt/disk2, false",
    "/mnt/my files/sub, true",
    "/mnt/my files/local/sub, false"
  })
  void onlyAMountPointOrAFolderOfAServerIsMounted(String path, boolean expected) {
    List<String> mounts =
        List.of(
            "1 0 8:1 / / rw shared:1 - ext4 /dev/a rw",
            "2 1 8:2 / /mnt/disk rw - ext4 /dev/b rw",
            "3 1 0:9 / /mnt/my\\040files rw shared:2 master:1 - fuse.sshfs host:/ rw",
            "4 3 8:3 / /mnt/my\\040files/local rw - xfs /dev/c rw");
    assertThat(Folders.isMounted(Path.of(path), mounts)).isEqualTo(expected);
  }

  @Test
  void aPlainFolderNeedsAFileOnlyUntilItIsKnown() throws Exception {
    Path shared = Files.createDirectory(folder.resolve("shared"));
    assertThat(nextAgent().ofFileSystem(shared.toString()).why()).contains("empty");
    Path file = Files.createFile(shared.resolve("file"));
    assertThat(nextAgent().ofFileSystem(shared.toString()).why()).isEmpty();
    Files.delete(file);
    assertThat(nextAgent().ofFileSystem(shared.toString()).why()).isEmpty();
  }

  @Test
  void aPathIsMissedOnlyIfTheAgentHasSeenIt() throws Exception {
    Path data = folder.resolve("data");
    assertThat(nextAgent().ofData("db", data.toString()).why()).isEmpty();
    Finding _ = nextAgent().note("db", Files.createDirectory(data).toString(), true);
    Files.delete(data);
    assertThat(nextAgent().ofData("db", data.toString()).why()).contains("is missing");
  }

  @Test
  void onlyANewTaskOfTheSameServiceAcceptsThatAMountHasGone() throws Exception {
    Path link = Files.createSymbolicLink(folder.resolve("data"), Path.of("/proc"));
    String data = link.toString();
    Finding _ = nextAgent().note("db", data, false);
    Files.delete(link);
    Files.createDirectory(link);

    Finding _ = nextAgent().note("other", data, false);
    Finding _ = nextAgent().note("db", data, true);
    assertThat(nextAgent().ofData("db", data).why()).contains("no longer mounted");
    Finding _ = nextAgent().note("db", data, false);
    assertThat(nextAgent().ofData("db", data).why()).isEmpty();
  }
}
