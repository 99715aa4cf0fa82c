package dev.ordinal.server.peer;

import dev.ordinal.consensus.log.SealedText;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Incarnation;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.server.files.Folders;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Detects disks that were rolled back or cloned, by recording the last boot of each peer's disk. A
 * node on an older copy of its disk has forgotten votes that may have decided a slot. Two nodes on
 * copies of one disk do not know each other's votes. Not safe for use by several threads.
 *
 * <p>Invariant: a disk is admitted only after its boot is durable here. So a node that counted its
 * vote detects an older copy, even after all nodes restart at once.
 */
final class KnownDisks {

  /** The most disks of non-members that are remembered. The oldest are dropped. */
  static final int OTHERS_MAX = Configuration.MEMBERS_MAX;

  private final Path file;
  private final Predicate<Incarnation> isMember;

  /** Ordered by the time of their last boot. */
  private final Map<Incarnation, Boot> starts = new LinkedHashMap<>();

  /**
   * Loads {@code file}, if it exists.
   *
   * @param isMember the disks that must not be dropped
   */
  KnownDisks(Path file, Predicate<Incarnation> isMember) {
    this.file = file;
    this.isMember = isMember;
    // A corrupt file is ignored. That matters only if a peer's disk is rolled back too.
    Folders.read(file, KnownDisks::decode).ifPresent(starts::putAll);
  }

  /**
   * Why the sender of {@code hello} must not vote. If it may, records its boot and returns null.
   */
  @Nullable Refusal refusalOf(Hello hello) {
    Incarnation disk = PeerIdentity.disk(hello);
    Boot said = PeerIdentity.start(hello);
    Boot seen = starts.get(disk);
    if (said.equals(seen)) {
      return null;
    }
    if (seen != null && said.boot() < seen.boot()) {
      return Refusal.staleDisk(
          "runs on an older copy of its disk: its boot count is %d, but %d was already seen"
              .formatted(said.boot(), seen.boot()));
    }
    if (seen != null && (said.boot() == seen.boot() || hasForgotten(hello, seen))) {
      return Refusal.staleDisk(
          "runs on a copy of its disk: another process already used boot count %d"
              .formatted(seen.boot()));
    }
    return note(disk, said);
  }

  /** Whether the disk's boot history reaches back to {@code seen} and does not contain it. */
  private static boolean hasForgotten(Hello hello, Boot seen) {
    List<Boot> earlier = PeerIdentity.earlier(hello);
    return earlier.stream().anyMatch(one -> one.boot() <= seen.boot()) && !earlier.contains(seen);
  }

  private @Nullable Refusal note(Incarnation disk, Boot start) {
    Map<Incarnation, Boot> next = new LinkedHashMap<>(starts);
    next.remove(disk);
    next.put(disk, start);
    List<Incarnation> others = next.keySet().stream().filter(isMember.negate()).toList();
    others.reversed().stream().skip(OTHERS_MAX).forEach(next::remove);
    try {
      Folders.replace(file, encode(next));
    } catch (UncheckedIOException e) {
      return Refusal.plain(
          "cannot be admitted, because its boot count cannot be saved: " + e.getCause());
    }
    starts.clear();
    starts.putAll(next);
    return null;
  }

  private static String encode(Map<Incarnation, Boot> starts) {
    StringBuilder lines = new StringBuilder();
    starts.forEach((disk, start) ->
        lines.append(new UUID(disk.high(), disk.low())).append(' ').append(start).append('\n'));
    return SealedText.seal(lines.toString());
  }

  private static Map<Incarnation, Boot> decode(String sealed) {
    Map<Incarnation, Boot> starts = new LinkedHashMap<>();
    for (String line : SealedText.open(sealed).lines().toList()) {
      String[] words = line.split(" ", 2);
      UUID id = UUID.fromString(words[0]);
      var disk = new Incarnation(id.getMostSignificantBits(), id.getLeastSignificantBits());
      starts.put(disk, Boot.parse(words[1]));
    }
    return starts;
  }
}
