package dev.ordinal.backup.archive;

import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.backup.destination.Destination;
import dev.ordinal.backup.destination.Destination.StoredObject;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.BackupKey;
import dev.ordinal.backup.format.Envelope;
import dev.ordinal.backup.format.Facts;
import dev.ordinal.backup.format.Frames;
import dev.ordinal.proto.backup.v1.BasePart;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The ID and the history of a backup. One small piece has both, and so has each base. */
record ArchiveIdentity(Envelope envelope, long history) {
  /** Empty if the destination has no piece of a backup. */
  static Optional<ArchiveIdentity> find(Destination destination, @Nullable BackupKey key) {
    Function<String, Optional<ArchiveIdentity>> ifIntact =
        name -> BackupException.unlessDamaged(() -> read(destination, name, key));
    Optional<ArchiveIdentity> own = ifIntact.apply(Archive.IDENTITY);
    if (own.isPresent()) {
      return own;
    }
    List<String> pieces =
        destination.list("").stream().map(StoredObject::name).filter(Archive::isPiece).toList();
    if (pieces.isEmpty()) {
      return Optional.empty();
    }
    return pieces.stream()
        .filter(ArchiveIdentity::hasHistory)
        .flatMap(name -> ifIntact.apply(name).stream())
        .findFirst()
        .or(() -> Optional.of(read(destination, Archive.IDENTITY, key)));
  }

  /** Whether no piece is left that has the identity. Nothing can be restored then. */
  static boolean isLostWithAllData(Destination destination) {
    return destination.list("").stream()
        .map(StoredObject::name)
        .noneMatch(name -> name.equals(Archive.IDENTITY) || hasHistory(name));
  }

  private static boolean hasHistory(String name) {
    return SegmentName.of(name).isPresent()
        || BaseName.ofPiece(name).filter(base -> base.piece(0).equals(name)).isPresent();
  }

  private static ArchiveIdentity read(
      Destination destination, String name, @Nullable BackupKey key) {
    String address = destination.addressOf(name);
    byte[] piece =
        destination.get(name).orElseThrow(() -> Kind.DAMAGED.of("%s is missing", address));
    Envelope envelope = Envelope.of(piece, address, key);
    return new ArchiveIdentity(
        envelope, historyIn(name, envelope.open(name, piece, address), address));
  }

  private static long historyIn(String name, byte[] content, String address) {
    if (name.equals(Archive.IDENTITY)) {
      return new Facts(content, address).get("history");
    }
    return name.startsWith(SegmentName.FOLDER)
        ? Frames.parse(content, ChangeBatch.parser(), address).getFirst().getHistory()
        : Frames.parse(content, BasePart.parser(), address).getFirst().getHeader().getHistory();
  }

  void putIfAbsent(Destination destination) {
    destination.putIfAbsent(Archive.IDENTITY, envelope.seal(Archive.IDENTITY, content()));
  }

  /** The content of its own piece. */
  byte[] content() {
    return Facts.content(Map.of("history", history));
  }
}
