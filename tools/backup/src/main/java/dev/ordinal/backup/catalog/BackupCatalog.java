package dev.ordinal.backup.catalog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a backup can restore, according to its names, its head and its known defects. */
public final class BackupCatalog {
  /**
   * The piece that names the process that follows into the backup. It is written after the head.
   */
  public static final String FOLLOWER = "follower";

  private final SortedMap<String, Long> sizes;
  private final SortedMap<BaseName, List<String>> pieces = new TreeMap<>();
  private final SortedMap<String, String> defects;
  private final Segments segments;
  private final @Nullable JournalHead head;
  private final List<Chain> chains;

  /**
   * @param sizes the stored bytes of each object, by name
   * @param head as it was before the objects were listed; null if there is none
   * @param defects what is wrong, by the name of a piece, of a base, or of the folder of all bases
   */
  public BackupCatalog(
      Map<String, Long> sizes, @Nullable JournalHead head, Map<String, String> defects) {
    this.sizes = new TreeMap<>(sizes);
    this.defects = new TreeMap<>(defects);
    this.segments = new Segments(this.sizes, defects);
    this.head = head;
    for (String name : this.sizes.keySet()) {
      BaseName.ofPiece(name)
          .ifPresent(base -> pieces.computeIfAbsent(base, _ -> new ArrayList<>()).add(name));
    }
    List<BaseName> bases = bases();
    long lastSegment = lastSegment();
    this.chains =
        bases.stream()
            .filter(base -> lossOf(base).isEmpty())
            .map(base -> Chain.of(base, bases, segments, lastSegment))
            .toList();
  }

  /** The same listing with other defects. */
  public BackupCatalog with(Map<String, String> found) {
    return new BackupCatalog(sizes, head, found);
  }

  private boolean isUnfinished(BaseName base) {
    return has(base.marker()) && !has(base.manifest());
  }

  public boolean has(String name) {
    return sizes.containsKey(name);
  }

  /** Whether a piece exists, and has no known defect. */
  public boolean isIntact(String name) {
    return has(name) && !defects.containsKey(name);
  }

  /** The finished bases, whole or not, the oldest first. */
  public List<BaseName> bases() {
    return pieces.keySet().stream().filter(base -> !isUnfinished(base)).toList();
  }

  /** Why a base cannot be restored. It can do without its manifest. */
  public Optional<String> lossOf(BaseName base) {
    // The numbered pieces sort between the base's own name and its marker.
    return defects.subMap(base.toString(), base.marker()).values().stream().findFirst();
  }

  /** One for each base that can be restored, the oldest first. */
  public List<Chain> chains() {
    return chains;
  }

  /** The bases that are being written or deleted, or whose writer has crashed. */
  public List<BaseName> unfinished() {
    return pieces.keySet().stream().filter(this::isUnfinished).toList();
  }

  /** The names of all objects of {@code base}. */
  public List<String> piecesOf(BaseName base) {
    return List.copyOf(pieces.getOrDefault(base, List.of()));
  }

  public Segments segments() {
    return segments;
  }

  public JournalHead head() {
    return head == null ? JournalHead.NONE : head;
  }

  /** Without its head, nothing says where a journal ends. */
  public Optional<String> missingHead() {
    if (head != null || (!has(FOLLOWER) && segments.all().isEmpty())) {
      return Optional.empty();
    }
    String missing = JournalHead.NAME + " is missing, so the end of the journal is unknown";
    return Optional.of(defects.getOrDefault(JournalHead.NAME, missing));
  }

  /** The newest base can be lost whole, so that no name shows the loss. */
  public Optional<String> missingNewestBase() {
    return Optional.ofNullable(defects.get(BaseName.FOLDER));
  }

  /** The highest order ID that the backup is known to have reached. */
  public long lastOrder() {
    return bases().stream().map(BaseName::order).reduce(journalEnd().order(), Math::max);
  }

  /** How far the journal was written. The head may be lost, or one segment behind after a crash. */
  public JournalHead journalEnd() {
    long order =
        segments.all().stream().map(SegmentName::lastOrder).reduce(head().order(), Math::max);
    return new JournalHead(lastSegment(), order, head().timeMillis());
  }

  /** The highest number that a segment has had. */
  private long lastSegment() {
    return Stream.concat(
            segments.all().stream().map(SegmentName::last),
            pieces.keySet().stream().map(base -> base.firstSegment() - 1))
        .reduce(head().segment(), Math::max);
  }

  /**
   * Where a follower can go on, so that its changes can be restored: at the end of the journal, or
   * else at a later base. It is empty if a new base is needed.
   *
   * @param orderMin the store cannot send the changes after a lower order ID
   */
  public Optional<JournalHead> resumption(long orderMin) {
    JournalHead end = journalEnd();
    List<BaseName> open =
        chains.stream()
            .filter(chain -> chain.gap().isEmpty() && chain.lastOrder() >= end.order())
            .map(Chain::base)
            .toList();
    if (end.order() >= orderMin && open.stream().anyMatch(base -> base.order() <= end.order())) {
      return Optional.of(end);
    }
    return open.reversed().stream()
        .filter(base -> base.order() >= orderMin)
        .findFirst()
        .map(base -> new JournalHead(end.segment(), base.order(), base.timeMillis()));
  }

  /** The chain that leads furthest from a base at or before {@code order}; the newest of equals. */
  public Optional<Chain> chainAt(long order) {
    return chains.stream()
        .filter(chain -> chain.base().order() <= order)
        .max(
            Comparator.comparingLong(Chain::lastOrder)
                .thenComparing(chain -> chain.gap().isEmpty())
                .thenComparing(Chain::base));
  }

  /** The problems that may cost moments. */
  public List<String> losses() {
    List<String> losses = new ArrayList<>();
    missingHead().ifPresent(losses::add);
    bases().forEach(base -> lossOf(base).ifPresent(losses::add));
    chains.forEach(chain -> chain.gap().ifPresent(losses::add));
    long last = lastOrder();
    if (losses.isEmpty()
        && last > 0
        && chains.stream().allMatch(chain -> chain.lastOrder() < last)) {
      losses.add(BaseName.FOLDER + "* is missing: no base leads to the end of the journal");
    }
    return losses;
  }

  /** All that is missing or known to be damaged. */
  public List<String> problems() {
    Stream<String> manifests =
        bases().stream()
            .map(BaseName::manifest)
            .filter(name -> !has(name))
            .map(name -> name + " is missing");
    Stream<String> others =
        defects.entrySet().stream()
            .filter(defect -> SegmentName.of(defect.getKey()).isEmpty())
            .map(Map.Entry::getValue);
    return Stream.of(losses().stream(), segments.damage(), manifests, others)
        .flatMap(problems -> problems)
        .distinct()
        .toList();
  }

  /** The order IDs that can be restored, as ranges without overlap, the oldest first. */
  public List<Restorable> restorable() {
    List<Restorable> ranges = new ArrayList<>();
    for (Chain chain : chains) {
      Restorable range =
          new Restorable(
              chain.base().order(), chain.base().timeMillis(), chain.lastOrder(), endOf(chain));
      boolean continues = !ranges.isEmpty() && ranges.getLast().lastOrder >= range.firstOrder;
      ranges.add(continues ? ranges.removeLast().through(range) : range);
    }
    return ranges;
  }

  /** The time until which {@code chain} has every commit. */
  public long endOf(Chain chain) {
    boolean isAtHead = chain.gap().isEmpty() && chain.lastOrder() == head().order();
    long lastCommit =
        chain.segments().stream()
            .map(SegmentName::latestMillis)
            .reduce(0L, (earlier, later) -> later == 0 ? earlier : later);
    return Math.max(
        chain.base().timeMillis(), Math.max(lastCommit, isAtHead ? head().timeMillis() : 0));
  }

  /** Order IDs without a gap, and their times. */
  public record Restorable(long firstOrder, long firstMillis, long lastOrder, long lastMillis) {
    private Restorable through(Restorable later) {
      return new Restorable(
          firstOrder,
          firstMillis,
          Math.max(lastOrder, later.lastOrder),
          Math.max(lastMillis, later.lastMillis));
    }
  }

  /** The stored size of these objects. */
  public long bytesOf(List<?> names) {
    return names.stream().mapToLong(name -> sizes.getOrDefault(name.toString(), 0L)).sum();
  }

  /** The names of all objects, sorted. */
  public List<String> names() {
    return List.copyOf(sizes.keySet());
  }
}
