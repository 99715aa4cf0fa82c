package dev.ordinal.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.backup.catalog.JournalHead;
import dev.ordinal.backup.destination.FolderDestination;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.format.BackupKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveTest {
  @TempDir private Path dir;

  private Archive begin() {
    return Archive.openFor(new FolderDestination(dir), null, 1);
  }

  @Test
  void anotherBackupInItsPlaceIsNeitherWrittenNorPruned() throws IOException {
    try (Archive first = begin()) {
      Files.delete(dir.resolve(Archive.IDENTITY));
      try (Archive second = begin()) {
        JournalHead head = new JournalHead(1, 2, 3);
        second.writeHead(head);
        assertThatThrownBy(() -> first.writeHead(JournalHead.NONE))
            .hasMessageContaining("another backup");
        assertThatThrownBy(() -> first.destination().delete(JournalHead.NAME))
            .hasMessageContaining("another backup");
        assertThat(second.head()).contains(head);
      }
    }
  }

  @Test
  void aProvedDestinationGetsItsIdentityBeforeAnyOtherPiece() throws IOException {
    try (Archive archive = begin().requiring(() -> {})) {
      Files.delete(dir.resolve(Archive.IDENTITY));
      archive.writeHead(JournalHead.NONE);
      try (Archive reopened = begin()) {
        assertThat(reopened.id()).isEqualTo(archive.id());
      }
    }
  }

  @Test
  void aHeadAloneIsNoData() throws IOException {
    BackupKey key = BackupKey.of(BackupKey.random());
    try (Archive archive = Archive.openFor(new FolderDestination(dir), key, 1)) {
      archive.writeHead(JournalHead.NONE);
      Files.delete(dir.resolve(Archive.IDENTITY));
      assertThat(Archive.opensWith(archive.destination(), key)).isEmpty();
    }
  }

  @Test
  void anEmptiedDestinationIsWrittenOnlyWithTheRequiredProof() throws IOException {
    Runnable refusal =
        () -> {
          throw BackupException.Kind.UNAVAILABLE.of("unproved");
        };
    try (Archive archive = begin().requiring(refusal)) {
      archive.raiseReceipt(1);
      Files.delete(dir.resolve(Archive.IDENTITY));
      assertThatThrownBy(() -> archive.raiseReceipt(2)).hasMessage("unproved");
      assertThat(archive.receipt()).isEqualTo(1);
    }
  }
}
