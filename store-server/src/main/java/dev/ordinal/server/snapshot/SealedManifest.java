package dev.ordinal.server.snapshot;

import com.google.common.hash.Hashing;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import dev.ordinal.proto.peer.v1.SnapshotManifest;

/**
 * The on-disk form of a manifest: the message plus a checksum in an unknown field. A file from an
 * earlier release may lack that field.
 */
final class SealedManifest {
  private static final int CHECKSUM = 1_000;

  private SealedManifest() {}

  static byte[] seal(SnapshotManifest manifest) {
    UnknownFieldSet.Field checksum =
        UnknownFieldSet.Field.newBuilder().addFixed32(checksum(manifest)).build();
    UnknownFieldSet sealed =
        UnknownFieldSet.newBuilder(manifest.getUnknownFields())
            .mergeField(CHECKSUM, checksum)
            .build();
    return manifest.toBuilder().setUnknownFields(sealed).build().toByteArray();
  }

  /** Throws {@link InvalidProtocolBufferException} if {@code bytes} are not what was written. */
  static SnapshotManifest open(byte[] bytes) throws InvalidProtocolBufferException {
    SnapshotManifest sealed = SnapshotManifest.parseFrom(bytes);
    UnknownFieldSet unknown = sealed.getUnknownFields();
    UnknownFieldSet others = unknown.toBuilder().clearField(CHECKSUM).build();
    SnapshotManifest manifest = sealed.toBuilder().setUnknownFields(others).build();
    if (unknown.hasField(CHECKSUM)
        && !unknown.getField(CHECKSUM).getFixed32List().contains(checksum(manifest))) {
      throw new InvalidProtocolBufferException("its checksum is wrong");
    }
    return manifest;
  }

  private static int checksum(SnapshotManifest manifest) {
    return Hashing.crc32c().hashBytes(manifest.toByteArray()).asInt();
  }
}
