package dev.ordinal.backup.archive;

import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.backup.catalog.Segments;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.Frames;
import dev.ordinal.proto.backup.v1.BaseHeader;
import dev.ordinal.proto.backup.v1.BasePart;
import dev.ordinal.proto.backup.v1.Change;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import dev.ordinal.proto.backup.v1.ChangeList;
import dev.ordinal.proto.store.v1.Record;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Reads bases and segments ahead of their consumer, and reports how far it is. */
public final class ChainReader {
  private final Archive archive;
  private final Consumer<String> progress;

  public ChainReader(Archive archive, Consumer<String> progress) {
    this.archive = archive;
    this.progress = progress;
  }

  /** Passes the parts of a base to {@code each}, in order. */
  public void readBase(BaseName base, Consumer<BasePart> each) throws InterruptedException {
    long pieces = BaseManifest.read(archive, base).pieces();
    Source<String, BasePart> source =
        new Source<>(
            "the base at order ID %,d".formatted(base.order()),
            LongStream.range(0, pieces).mapToObj(base::piece).iterator(),
            pieces,
            this::partsOf);
    read(
        source,
        part -> {
          each.accept(part);
          return true;
        });
  }

  public BaseHeader headerOf(BaseName base) {
    return partsOf(base.piece(0)).getFirst().getHeader();
  }

  private List<BasePart> partsOf(String piece) {
    return Frames.parse(archive.read(piece), BasePart.parser(), archive.addressOf(piece));
  }

  /** Whether a base that was listed has been pruned since, or is being pruned. */
  public boolean isPruned(BaseName base) {
    List<BaseName> left = archive.listing().bases();
    return !left.isEmpty() && left.getFirst().compareTo(base) > 0;
  }

  /** The transactions of a segment. */
  public Stream<Record> recordsOf(SegmentName segment) {
    String address = archive.addressOf(segment);
    return batchesOf(segment).stream()
        .flatMap(batch -> changesOf(batch, address).stream())
        .filter(Change::hasRecord)
        .map(Change::getRecord);
  }

  /** The changes of a batch; {@code address} says where it is, for messages. */
  public static List<Change> changesOf(ChangeBatch batch, String address) {
    return Frames.message(batch.getChanges().asReadOnlyByteBuffer(), ChangeList.parser(), address)
        .getChangesList();
  }

  /** Passes the batches of {@code segments} to {@code each}, until it returns false. */
  public void readChanges(List<SegmentName> segments, Predicate<ChangeBatch> each)
      throws InterruptedException {
    read(new Source<>("the journal", segments.iterator(), segments.size(), this::batchesOf), each);
  }

  /** The batches of a segment. It may have been merged since it was listed. */
  public List<ChangeBatch> batchesOf(SegmentName segment) {
    try {
      return find(segment)
          .or(() -> inMerged(segment, archive.segments()))
          .orElseThrow(() -> archive.missing(segment.toString()));
    } catch (BackupException e) {
      throw e.kind() == Kind.DAMAGED
          ? Kind.DAMAGED.of(
              "%s; it has the changes after order ID %d", e.getMessage(), segment.afterOrder())
          : e;
    }
  }

  private Optional<List<ChangeBatch>> find(SegmentName segment) {
    return archive
        .find(segment.toString())
        .map(content -> Frames.parse(content, ChangeBatch.parser(), archive.addressOf(segment)));
  }

  private Optional<List<ChangeBatch>> inMerged(SegmentName segment, Segments present) {
    return present.current().stream()
        .filter(merged -> merged.contains(segment))
        .findFirst()
        .flatMap(this::find)
        .map(batches ->
            batches.stream()
                .filter(batch -> batch.getAfterOrder() >= segment.afterOrder())
                .filter(batch -> batch.getLastOrder() <= segment.lastOrder())
                .toList());
  }

  private record Source<N, M>(
      String title, Iterator<N> names, long count, Function<N, List<M>> reader) {}

  private <N, M> void read(Source<N, M> source, Predicate<M> each) throws InterruptedException {
    try (Pipeline<List<M>> pieces = new Pipeline<>()) {
      for (long done = 0; done < source.count(); done++) {
        progress.accept("reading %s: %d %%".formatted(source.title(), 100 * done / source.count()));
        while (!pieces.isFull() && source.names().hasNext()) {
          N name = source.names().next();
          pieces.add(() -> source.reader().apply(name));
        }
        if (!pieces.take().stream().allMatch(each)) {
          return;
        }
      }
    }
  }
}
