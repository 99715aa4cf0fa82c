package dev.ordinal.backup.archive;

import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.format.Facts;
import dev.ordinal.backup.format.Frames;
import dev.ordinal.proto.backup.v1.BasePart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Describes a complete base.
 *
 * @param pieces how many it has, numbered from 0
 * @param bytes their stored size
 */
public record BaseManifest(BaseName name, long pieces, long rows, long bytes) {
  /** Reads it, or else derives it from the pieces of the base. */
  public static BaseManifest read(Archive archive, BaseName name) {
    return archive
        .findFacts(name.manifest())
        .map(facts ->
            new BaseManifest(name, facts.get("pieces"), facts.get("rows"), facts.get("bytes")))
        .orElseGet(() -> derive(archive, name));
  }

  /** The pieces are numbered without a gap, and the last one ends with the trailer. */
  private static BaseManifest derive(Archive archive, BaseName name) {
    Map<String, Long> sizes = Archive.sizes(archive.destination().list(name + "/"));
    long pieces = 0;
    long bytes = 0;
    for (; sizes.containsKey(name.piece(pieces)); pieces++) {
      bytes += sizes.getOrDefault(name.piece(pieces), 0L);
    }
    String last = name.piece(Math.max(0, pieces - 1));
    BasePart end =
        Frames.parse(archive.read(last), BasePart.parser(), archive.addressOf(last)).getLast();
    if (!end.hasTrailer()) {
      throw archive.missing(name.piece(pieces));
    }
    return new BaseManifest(name, pieces, end.getTrailer().getDigest().getRows(), bytes);
  }

  /** How the listed pieces differ from this. */
  Optional<String> mismatch(BackupCatalog catalog) {
    List<String> names = LongStream.range(0, pieces).mapToObj(name::piece).toList();
    Optional<String> missing = names.stream().filter(piece -> !catalog.has(piece)).findFirst();
    long found = catalog.bytesOf(names);
    return missing.isPresent() || found == bytes
        ? missing.map(piece -> piece + " is missing")
        : Optional.of(
            "%s is damaged: it has %,d bytes instead of %,d".formatted(name, found, bytes));
  }

  public void write(Archive archive) {
    archive.write(
        name.manifest(), Facts.content(Map.of("pieces", pieces, "rows", rows, "bytes", bytes)));
  }
}
