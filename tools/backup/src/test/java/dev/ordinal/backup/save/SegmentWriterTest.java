package dev.ordinal.backup.save;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.catalog.JournalHead;
import dev.ordinal.backup.destination.FolderDestination;
import dev.ordinal.proto.backup.v1.BackupEnd;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SegmentWriterTest {
  @TempDir private Path folder;

  private static byte[] idle(long order, long completeMillis) {
    return ChangeBatch.newBuilder()
        .setAfterOrder(order)
        .setLastOrder(order)
        .setCompleteAtMillis(completeMillis)
        .build()
        .toByteArray();
  }

  @Test
  void theHeadForgetsAWrongClockAndRefusesAGap() {
    try (Archive archive = Archive.openFor(new FolderDestination(folder), null, 1)) {
      SegmentWriter journal =
          new SegmentWriter(
              archive,
              new JournalHead(0, 7, 100),
              BackupEnd.getDefaultInstance(),
              FollowPace.USUAL);
      journal.add(idle(7, 999_999));
      journal.add(idle(7, 200));
      journal.add(idle(7, 0));
      assertThatThrownBy(() -> journal.add(idle(9, 300))).hasMessageContaining("9 instead of 7");
      journal.flush();
      assertThat(archive.head()).contains(new JournalHead(0, 7, 200));
    }
  }
}
