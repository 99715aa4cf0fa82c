package dev.ordinal.backup.restore;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.ChainReader;
import dev.ordinal.backup.catalog.BackupCatalog;
import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.catalog.Chain;
import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.Frames;
import dev.ordinal.proto.backup.v1.BasePart;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import dev.ordinal.proto.backup.v1.StateDigest;
import dev.ordinal.server.backup.BackupSink;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Restores a backup in a scratch folder, and compares digests. Each base must give the digest that
 * the store computed. A base and its journal must give the digest of the next base. The loader also
 * checks the chain of digests through every transaction.
 */
public final class Verifier {
  private final Archive archive;
  private final BackupCatalog catalog;
  private final Path scratchParent;
  private final ChainReader reader;
  private final Consumer<Verified> results;

  private final Set<String> problems = new LinkedHashSet<>();
  private final Set<SegmentName> segmentsRead = new HashSet<>();

  /** What the store computed for each base that was read, by order ID. */
  private final Map<Long, StateDigest> ofStore = new HashMap<>();

  /**
   * One restore that succeeded.
   *
   * @param digest the SHA-256 of its rows, in hexadecimal
   * @param compared whether the store had computed a digest at this order ID
   */
  public record Verified(long base, long order, long rows, String digest, boolean compared) {}

  public Verifier(
      Archive archive, Path scratchParent, Consumer<String> progress, Consumer<Verified> results) {
    this.archive = archive;
    this.catalog = archive.catalog();
    this.scratchParent = scratchParent;
    this.reader = new ChainReader(archive, progress);
    this.results = results;
  }

  /** Verifies every piece, and returns what is wrong. */
  public List<String> verifyAll() throws InterruptedException {
    catalog.problems().forEach(problem -> problems.add(archive.addressOf(problem)));
    verify(chains());
    for (String name : catalog.names()) {
      boolean isRead =
          BaseName.ofPiece(name).filter(base -> !name.equals(base.marker())).isPresent()
              || SegmentName.of(name).filter(segmentsRead::contains).isPresent();
      if (!isRead && Archive.isPiece(name) && problems.stream().noneMatch(p -> p.contains(name))) {
        attempt(() -> archive.find(name));
      }
    }
    return List.copyOf(problems);
  }

  /** Verifies the newest base and the journal after it, and returns what is wrong. */
  public List<String> verifyLatest() throws InterruptedException {
    Chain newest = chains().getLast();
    newest.gap().or(catalog::missingHead).map(archive::addressOf).ifPresent(problems::add);
    verify(List.of(newest));
    return List.copyOf(problems);
  }

  private List<Chain> chains() {
    if (catalog.chains().isEmpty()) {
      throw Kind.DAMAGED.of("%s has no complete base in %s", archive, BaseName.FOLDER);
    }
    return catalog.chains();
  }

  private void verify(List<Chain> chains) throws InterruptedException {
    for (Chain chain : chains) {
      Chain alone = new Chain(chain.base(), List.of(), chain.base().order(), Optional.empty());
      attempt(() -> restore(new RestorePoint(alone, alone.lastOrder())));
    }
    for (int i = 0; i < chains.size(); i++) {
      Chain chain = chains.get(i);
      long next = i + 1 < chains.size() ? chains.get(i + 1).base().order() : Long.MAX_VALUE;
      RestorePoint end = new RestorePoint(chain, Math.min(next, chain.lastOrder()));
      if (end.order() > chain.base().order()) {
        attempt(() -> restore(end));
      }
    }
  }

  private void restore(RestorePoint point) throws InterruptedException {
    BaseName base = point.chain().base();
    StateDigest found;
    try (Scratch scratch = new Scratch(scratchParent, point.order())) {
      found = point.load(reader, new Observed(base, scratch.state()), scratch.state()::digest);
    }
    // The loader stops at the order ID, so it may not have needed the last of them.
    point.segments().stream()
        .filter(segment -> segment.lastOrder() < point.order())
        .forEach(segmentsRead::add);
    StateDigest expected = ofStore.get(point.order());
    if (expected != null && !isSame(expected, found, point.order() == base.order())) {
      throw Kind.DAMAGED.of(
          "%s restores order ID %,d with %,d rows and the digest %s, but the store had %,d and %s",
          archive.addressOf(base),
          point.order(),
          found.getRows(),
          hex(found),
          expected.getRows(),
          hex(expected));
    }
    results.accept(
        new Verified(base.order(), point.order(), found.getRows(), hex(found), expected != null));
  }

  /** Leases and settings also change between order IDs, so only a base alone fixes them. */
  private static boolean isSame(StateDigest expected, StateDigest found, boolean isBaseAlone) {
    return isBaseAlone
        ? expected.equals(found)
        : expected.getRows() == found.getRows() && expected.getContent().equals(found.getContent());
  }

  private static String hex(StateDigest digest) {
    return HexFormat.of().formatHex(digest.getContent().toByteArray());
  }

  private interface Step {
    void run() throws InterruptedException;
  }

  private void attempt(Step step) throws InterruptedException {
    try {
      step.run();
    } catch (BackupException e) {
      if (e.kind() != Kind.DAMAGED) {
        throw e;
      }
      problems.add(String.valueOf(e.getMessage()));
    }
  }

  /** Notes the digest in the trailer of a base. */
  private final class Observed implements BackupSink {
    private final BaseName base;
    private final BackupSink sink;

    Observed(BaseName base, BackupSink sink) {
      this.base = base;
      this.sink = sink;
    }

    @Override
    public void add(BasePart part) {
      if (part.hasTrailer()) {
        // A copy, because the part shares the memory of its whole piece.
        byte[] digest = part.getTrailer().getDigest().toByteArray();
        ofStore.put(
            base.order(),
            Frames.message(ByteBuffer.wrap(digest), StateDigest.parser(), base.toString()));
      }
      sink.add(part);
    }

    @Override
    public boolean add(ChangeBatch batch) {
      return sink.add(batch);
    }

    @Override
    public void close() {
      sink.close();
    }
  }
}
