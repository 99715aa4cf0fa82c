package dev.ordinal.server.snapshot;

import dev.ordinal.proto.peer.v1.SnapshotManifest;
import dev.ordinal.proto.peer.v1.SnapshotPage;
import dev.ordinal.proto.peer.v1.SnapshotRequest;
import java.io.IOException;
import java.util.function.Function;

/** Sends a manifest in pages, so that no message grows with the number of files. */
final class ManifestPages {
  /** About 100 KiB. */
  private static final int PAGE_FILES = 2_048;

  private ManifestPages() {}

  /** The page of {@code whole} that {@code request} asks for. */
  static SnapshotManifest answer(SnapshotRequest request, SnapshotManifest whole) {
    int count = whole.getFilesCount();
    int from = Math.clamp(request.getPage().getFilesBefore(), 0, count);
    int until = Math.min(count, from + PAGE_FILES);
    SnapshotManifest.Builder page =
        whole.toBuilder().clearFiles().addAllFiles(whole.getFilesList().subList(from, until));
    return (until < count ? page.setMoreFiles(true) : page).build();
  }

  /** Fetches all pages. */
  static SnapshotManifest collect(
      SnapshotRequest request, Function<SnapshotRequest, SnapshotManifest> sender)
      throws IOException {
    SnapshotManifest page =
        sender.apply(request.toBuilder().setPage(SnapshotPage.getDefaultInstance()).build());
    SnapshotManifest.Builder whole = page.toBuilder().clearMoreFiles();
    while (page.getMoreFiles()) {
      SnapshotPage.Builder next =
          SnapshotPage.newBuilder()
              .setSnapshot(whole.getId())
              .setFilesBefore(whole.getFilesCount());
      page = sender.apply(request.toBuilder().setPage(next).build());
      if (!page.getId().equals(whole.getId()) || page.getFilesCount() == 0) {
        throw new IOException(
            "the file list of snapshot %s is incomplete after %d files"
                .formatted(whole.getId(), whole.getFilesCount()));
      }
      whole.addAllFiles(page.getFilesList());
    }
    return whole.build();
  }
}
