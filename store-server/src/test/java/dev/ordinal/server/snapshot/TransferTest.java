package dev.ordinal.server.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.proto.peer.v1.SnapshotFile;
import dev.ordinal.proto.peer.v1.SnapshotManifest;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parts of a transfer, one by one. */
class TransferTest {
  @TempDir private Path folder;

  @Test
  void aSnapshotThatWouldFillTheDiskIsNotFetched(@TempDir Path dir) throws IOException {
    StagedSnapshot incoming = StagedSnapshot.of(dir);
    SnapshotManifest huge =
        manifest(file("000001.sst", "x").toBuilder().setBytes(1L << 60).build());
    incoming.begin(huge);
    assertThatThrownBy(() -> incoming.requireRoom(huge, dir.resolve("state")))
        .hasMessageContainingAll("the snapshot needs", "ordinal format --join");
  }

  @Test
  void progressIsToldEveryTenSecondsWithTheRateSinceThen() {
    long[] now = {0};
    FetchProgress progress = new FetchProgress(400 << 20, () -> now[0]);
    progress.found(100 << 20);
    assertThat(progress.fetched(50 << 20)).isNull();
    now[0] = 10_000_000_000L;
    assertThat(progress.fetched(50 << 20)).isEqualTo(new FetchProgress.Report(50, 10));
    assertThat(progress.fetched(50 << 20)).isNull();
    now[0] = 30_000_000_000L;
    assertThat(progress.fetched(150 << 20)).isEqualTo(new FetchProgress.Report(100, 10));
    assertThat(progress.bytesFetched()).isEqualTo(300 << 20);
  }

  @Test
  void aNewerSnapshotKeepsOnlyTheFilesThatAreStillPartOfIt() throws IOException {
    StagedSnapshot incoming = new StagedSnapshot(folder.resolve("incoming"));
    SnapshotFile same = file("1.sst", "same");
    incoming.begin(manifest(same, file("MANIFEST-1", "old")));
    Files.writeString(incoming.file(same), "sam");
    Files.writeString(incoming.files().resolve("MANIFEST-1"), "old");

    incoming.begin(manifest(same, file("MANIFEST-1", "new")));

    assertThat(Folders.files(incoming.files())).containsExactly(incoming.file(same));
    assertThat(incoming.length(same)).isEqualTo(3);
    assertThat(incoming.lacks(same)).isTrue();
  }

  @Test
  void aFileOfTheOwnStateIsLinkedOnlyIfItIsTheSame() throws IOException {
    Path state = Files.createDirectories(folder.resolve("state"));
    Files.writeString(state.resolve("1.sst"), "here");
    StagedSnapshot incoming = new StagedSnapshot(folder.resolve("incoming"));
    SnapshotFile other = file("1.sst", "else");
    incoming.begin(manifest(other));
    assertThat(incoming.link(other, state)).isFalse();
    SnapshotFile same = file("1.sst", "here");
    incoming.begin(manifest(same));
    assertThat(incoming.link(same, state)).isTrue();
    assertThat(incoming.file(same)).hasContent("here");
    SnapshotFile values = file("2.blob", "large");
    Files.writeString(state.resolve("2.blob"), "large");
    assertThat(incoming.link(values, state)).isTrue();
    SnapshotFile changing = file("CURRENT", "here");
    Files.writeString(state.resolve("CURRENT"), "here");
    assertThat(incoming.link(changing, state)).isFalse();
  }

  @Test
  void aNameThatLeadsElsewhereIsRefused() {
    StagedSnapshot incoming = new StagedSnapshot(folder.resolve("incoming"));
    assertThatThrownBy(() -> incoming.begin(manifest(file("../identity", "x"))))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("../identity");
  }

  @Test
  void nothingIsFetchedOverASnapshotThatWaits() throws IOException {
    StagedSnapshot incoming = new StagedSnapshot(folder.resolve("incoming"));
    SnapshotManifest manifest = manifest(file("1.sst", "x"));
    incoming.begin(manifest);
    incoming.finish(manifest);
    assertThatThrownBy(() -> incoming.begin(manifest)).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void aWrongByteInTheNoteOfASnapshotThatWaitsMakesItForgotten() throws IOException {
    StagedSnapshot incoming = new StagedSnapshot(folder.resolve("incoming"));
    SnapshotManifest manifest = manifest(file("1.sst", "x")).toBuilder().setSlot(4711).build();
    incoming.begin(manifest);
    incoming.finish(manifest);
    Path note = folder.resolve("incoming").resolve("complete");
    byte[] intact = Files.readAllBytes(note);
    assertThat(SnapshotManifest.parseFrom(intact).getSlot()).isEqualTo(4711);
    for (int i = 0; i < intact.length; i++) {
      byte[] flipped = intact.clone();
      flipped[i] ^= 4;
      Files.write(note, flipped);
      SnapshotManifest read = incoming.complete();
      if (read == null) {
        assertThat(note).doesNotExist();
      } else {
        assertThat(read.toBuilder().setUnknownFields(manifest.getUnknownFields()).build())
            .as("byte %d", i)
            .isEqualTo(manifest);
      }
    }
  }

  @Test
  void theNoteOfAnEarlierProgramIsBelieved() throws IOException {
    SnapshotManifest manifest = manifest(file("1.sst", "x"));
    Path incoming = Files.createDirectories(folder.resolve("incoming"));
    Files.write(incoming.resolve("complete"), manifest.toByteArray());
    assertThat(new StagedSnapshot(incoming).complete()).isEqualTo(manifest);
  }

  private SnapshotFile file(String name, String content) {
    try {
      Path written = Files.writeString(folder.resolve("content"), content);
      return SnapshotFile.newBuilder()
          .setName(name)
          .setBytes(content.length())
          .setSha256(Folders.sha256(written))
          .build();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static SnapshotManifest manifest(SnapshotFile... files) {
    return SnapshotManifest.newBuilder().setId("id").addAllFiles(List.of(files)).build();
  }
}
