package dev.ordinal.backup.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a backup contains, according to the names of its objects and its head. */
public final class BackupCatalog {
  /**
   * The piece that names the process that follows into the backup. It is written after the head.
   */
  public static final String FOLLOWER = "follower";

  private final SortedMap<String, Long> sizes;
  private final SortedMap<BaseName, List<String>> pieces = new TreeMap<>();
  private final Segments segments;
  private final @Nullable JournalHead head;
  private final List<Chain> chains;

  /**
   * @param sizes the stored bytes of each object, by name
   * @param head as it was before the objects were listed; null if there is none
   */
  public BackupCatalog(Map<String, Long> sizes, @Nullable JournalHead head) {
    this.sizes = new TreeMap<>(sizes);
    this.segments = new Segments(this.sizes);
    this.head = head;
    for (String name : this.sizes.keySet()) {
      BaseName.ofPiece(name)
          .ifPresent(base -> pieces.computeIfAbsent(base, _ -> new ArrayList<>()).add(name));
    }
    List<BaseName> bases = pieces.keySet().stream().filter(base -> !isUnfinished(base)).toList();
    this.chains =
        bases.stream().map(base -> Chain.of(base, bases, segments.current(), head())).toList();
  }

  private boolean isUnfinished(BaseName base) {
    return has(base.marker()) && !has(base.manifest());
  }

  public boolean has(String name) {
    return sizes.containsKey(name);
  }

  /** One for each finished base, the oldest first. */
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
    return head == null && (has(FOLLOWER) || !segments.current().isEmpty())
        ? Optional.of(JournalHead.NAME + " is missing, so the end of the journal is unknown")
        : Optional.empty();
  }

  /** The highest order ID that the backup is known to have reached. */
  public long lastOrder() {
    return Stream.of(
            Stream.of(head().order()),
            chains.stream().map(chain -> chain.base().order()),
            segments.current().stream().map(SegmentName::lastOrder))
        .flatMap(orders -> orders)
        .reduce(0L, Math::max);
  }

  /** The highest number that a segment has had. */
  public long lastSegment() {
    return segments.current().stream().map(SegmentName::last).reduce(head().segment(), Math::max);
  }

  /** The chain of the newest base at or before {@code order}. It may end before that order ID. */
  public Optional<Chain> chainAt(long order) {
    return chains.reversed().stream().filter(chain -> chain.base().order() <= order).findFirst();
  }

  /** What is missing, as far as names show it. Only a manifest knows the pieces of its base. */
  public List<String> problems() {
    Stream<String> manifests =
        chains.stream()
            .map(chain -> chain.base().manifest())
            .filter(name -> !has(name))
            .map(name -> name + " is missing");
    Stream<String> gaps = chains.stream().flatMap(chain -> chain.gap().stream());
    return Stream.of(missingHead().stream(), manifests, gaps)
        .flatMap(problems -> problems)
        .distinct()
        .toList();
  }

  /** The order IDs that can be restored, as ranges without overlap, the oldest first. */
  public List<Restorable> restorable() {
    List<Restorable> ranges = new ArrayList<>();
    for (Chain chain : chains) {
      if (has(chain.base().manifest())) {
        Restorable range =
            new Restorable(
                chain.base().order(), chain.base().timeMillis(), chain.lastOrder(), endOf(chain));
        boolean continues = !ranges.isEmpty() && ranges.getLast().lastOrder >= range.firstOrder;
        ranges.add(continues ? ranges.removeLast().through(range) : range);
      }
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
