package dev.ordinal.backup.restore;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.ChainReader;
import dev.ordinal.backup.archive.Inspector;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Restores a backup in a scratch folder, and compares digests. Each base must give the digest that
 * the store computed. A base and its journal must give the digest of the next base. The loader also
 * checks the chain of digests through every transaction.
 */
public final class Verifier {
  private static final int LISTINGS_MAX = 3;

  private final Archive archive;
  private final Path scratchParent;
  private final ChainReader reader;
  private final Consumer<Verified> results;

  private final Set<String> problems = new LinkedHashSet<>();
  private final Set<BaseName> basesRead = new HashSet<>();
  private final Set<BaseName> pruned = new HashSet<>();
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
    this.scratchParent = scratchParent;
    this.reader = new ChainReader(archive, progress);
    this.results = results;
  }

  /** Verifies every piece, and returns what is wrong. */
  public List<String> verifyAll() throws InterruptedException {
    BackupCatalog catalog = verifyUnpruned(BackupCatalog::chains);
    catalog.problems().forEach(problem -> problems.add(archive.addressOf(problem)));
    for (String name : catalog.names()) {
      boolean isRead =
          BaseName.ofPiece(name)
                  .filter(base -> basesRead.contains(base) && !name.equals(base.marker()))
                  .isPresent()
              || SegmentName.of(name).filter(segmentsRead::contains).isPresent();
      String address = archive.addressOf(name);
      if (!isRead
          && Archive.isPiece(name)
          && problems.stream().noneMatch(p -> p.contains(address))) {
        attempt(() -> archive.find(name));
      }
    }
    return List.copyOf(problems);
  }

  /** Verifies the newest base and the journal after it, and returns what is wrong. */
  public List<String> verifyLatest() throws InterruptedException {
    BackupCatalog catalog = verifyUnpruned(all -> all.chainAt(Long.MAX_VALUE).stream().toList());
    List<String> losses = new ArrayList<>();
    catalog.missingHead().ifPresent(losses::add);
    catalog.missingNewestBase().ifPresent(losses::add);
    catalog.lossOf(catalog.bases().getLast()).ifPresent(losses::add);
    if (catalog.resumption(0).isEmpty()) {
      losses.addAll(catalog.losses());
    }
    losses.forEach(loss -> problems.add(archive.addressOf(loss)));
    return List.copyOf(problems);
  }

  /** Lists again if even the newest base was pruned meanwhile, and returns the last listing. */
  private BackupCatalog verifyUnpruned(Function<BackupCatalog, List<Chain>> choice)
      throws InterruptedException {
    for (int i = 0; i < LISTINGS_MAX; i++) {
      BackupCatalog catalog = new Inspector(archive).catalog();
      if (catalog.bases().isEmpty()) {
        throw Kind.DAMAGED.of("%s has no complete base in %s", archive, BaseName.FOLDER);
      }
      List<Chain> chains = choice.apply(catalog);
      verify(chains);
      if (chains.isEmpty() || !pruned.contains(chains.getLast().base())) {
        return catalog;
      }
    }
    throw Kind.UNAVAILABLE.of("%s is pruned faster than it can be verified; raise --keep", archive);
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
    } catch (BackupException e) {
      if (e.kind() != Kind.OUT_OF_RANGE) {
        throw e;
      }
      pruned.add(base);
      return;
    }
    basesRead.add(base);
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
      e.throwUnlessDamage();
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
