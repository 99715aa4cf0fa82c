package dev.ordinal.server.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.ordinal.proto.peer.v1.SnapshotFile;
import dev.ordinal.proto.peer.v1.SnapshotManifest;
import dev.ordinal.proto.peer.v1.SnapshotRequest;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestPagesTest {
  private static final SnapshotRequest REQUEST = SnapshotRequest.newBuilder().setSlot(7).build();

  @ParameterizedTest
  @ValueSource(ints = {1, 2_048, 2_049, 100_000})
  void anyNumberOfFilesArrivesInSmallMessages(int files) throws IOException {
    SnapshotManifest whole = manifest("id", files);

    SnapshotManifest received =
        ManifestPages.collect(
            REQUEST,
            request -> {
              SnapshotManifest page = ManifestPages.answer(request, whole);
              assertThat(page.getSerializedSize()).isLessThan(128 << 10);
              return page;
            });

    assertThat(received).isEqualTo(whole);
  }

  @Test
  void pagesOfTwoSnapshotsAreNotJoined() {
    assertThatThrownBy(() ->
            ManifestPages.collect(
                REQUEST,
                request -> {
                  String id = request.getPage().getSnapshot().isEmpty() ? "first" : "second";
                  return ManifestPages.answer(request, manifest(id, 5_000));
                }))
        .isInstanceOf(IOException.class)
        .hasMessage("the file list of snapshot first is incomplete after 2048 files");
  }

  private static SnapshotManifest manifest(String id, int files) {
    SnapshotManifest.Builder manifest = SnapshotManifest.newBuilder().setId(id).setSlot(7);
    ByteString digest = ByteString.copyFrom(new byte[32]);
    for (int i = 0; i < files; i++) {
      manifest.addFiles(
          SnapshotFile.newBuilder().setName(i + ".sst").setBytes(1_000).setSha256(digest));
    }
    return manifest.build();
  }
}
