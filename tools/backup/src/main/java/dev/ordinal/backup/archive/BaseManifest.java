package dev.ordinal.backup.archive;

import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.format.Facts;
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
  public static BaseManifest read(Archive archive, BaseName name) {
    Facts facts =
        archive.findFacts(name.manifest()).orElseThrow(() -> archive.missing(name.manifest()));
    return new BaseManifest(name, facts.get("pieces"), facts.get("rows"), facts.get("bytes"));
  }

  /** The first of its pieces that {@code catalog} lacks. */
  public Optional<String> missingIn(BackupCatalog catalog) {
    return LongStream.range(0, pieces)
        .mapToObj(name::piece)
        .filter(piece -> !catalog.has(piece))
        .findFirst();
  }

  public void write(Archive archive) {
    archive.write(
        name.manifest(), Facts.content(Map.of("pieces", pieces, "rows", rows, "bytes", bytes)));
  }
}
