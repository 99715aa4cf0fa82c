package dev.ordinal.backup.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.backup.destination.Destination.StoredObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderDestinationTest {
  private static final int SERVICE = 65_534;

  @TempDir private Path folder;

  @Test
  void whatRootWritesBelongsToTheOwnerOfTheBackup() throws IOException {
    assumeTrue(Files.getAttribute(folder, "unix:uid").equals(0), "only root can give files away");
    Files.setAttribute(folder, "unix:uid", SERVICE);
    new FolderDestination(folder).put("bases/one/piece", new byte[1]);
    for (String made : List.of("drafts", "bases", "bases/one", "bases/one/piece")) {
      assertThat(Files.getAttribute(folder.resolve(made), "unix:uid")).as(made).isEqualTo(SERVICE);
    }
  }

  @Test
  void aFailedWriteLeavesNoFolder() {
    FolderDestination destination = new FolderDestination(folder);
    destination.put("bases/one/piece", new byte[1]);
    // An interrupt fails the write of the content, as a full volume does.
    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(() -> destination.put("bases/two/piece", new byte[1]))
          .hasMessageContaining("cannot write");
    } finally {
      boolean _ = Thread.interrupted();
    }
    assertThat(folder.resolve("bases/two")).doesNotExist();
  }

  @Test
  void aForeignFolderThatCannotBeListedFailsNoListing() throws IOException {
    Files.createSymbolicLink(folder.resolve("loop"), folder);
    assertThat(new FolderDestination(folder).list(""))
        .map(StoredObject::name)
        .containsExactly("loop");
  }
}
