package dev.ordinal.server.peer;

import dev.ordinal.consensus.disk.Boot;
import dev.ordinal.consensus.disk.Sighting;
import dev.ordinal.consensus.log.SealedText;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Incarnation;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.server.files.Folders;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the latest {@link Sighting} of each peer's disk, to refuse disks that were rolled back
 * or cloned. A node on an older copy of its disk has forgotten votes that may have decided a slot.
 * Two nodes on copies of one disk do not know each other's votes.
 *
 * <p>Invariant: a disk is admitted only after its boot is durable here. So a node that counted its
 * vote detects a copy from an earlier boot, even after all nodes restart at once. Write groups
 * change too often for that, and are durable only after the next {@link #save}.
 *
 * <p>{@link #knows}, {@link #reported} and {@link #groupOf} never block, and are safe from any
 * thread. The other methods are for one thread.
 */
final class KnownDisks {

  /** The most disks of non-members that are remembered. The oldest are dropped. */
  static final int OTHERS_MAX = Configuration.MEMBERS_MAX;

  private final Path file;
  private final GroupsFile groups;
  private final Predicate<Incarnation> isMember;
  private final Map<Incarnation, Sighting> sightings = new ConcurrentHashMap<>();

  /** The disks of {@link #sightings}, ordered by the time of their last boot. */
  private SequencedSet<Incarnation> order = new LinkedHashSet<>();

  /**
   * Loads {@code file}, if it exists.
   *
   * @param isMember the disks that must not be dropped
   */
  KnownDisks(Path file, Predicate<Incarnation> isMember) {
    this.file = file;
    this.groups = new GroupsFile(file);
    this.isMember = isMember;
    // A corrupt file is ignored. That matters only if a peer's disk is rolled back too.
    Folders.read(file, this::decode)
        .ifPresent(found -> {
          sightings.putAll(found);
          order.addAll(found.keySet());
        });
  }

  /**
   * Why the sender of {@code hello} must not vote. If it may, records its boot and returns null.
   */
  @Nullable Refusal refusalOf(Hello hello) {
    Incarnation disk = PeerIdentity.disk(hello);
    List<Boot> boots = PeerIdentity.boots(hello);
    Sighting seen = sightings.get(disk);
    String objection = seen == null ? null : seen.objectionTo(boots);
    if (objection != null) {
      return Refusal.staleDisk(objection);
    }
    return knows(hello) ? null : note(disk, boots);
  }

  /** Whether the sender of {@code hello} is the process that was seen last on its disk. */
  boolean knows(Hello hello) {
    Sighting seen = sightings.get(PeerIdentity.disk(hello));
    return seen != null && seen.boot().isSameAs(PeerIdentity.start(hello));
  }

  /**
   * The process {@code boot} has said that {@code group} is durable on {@code disk}. Returns false
   * if another process has taken its place. That one may lack the group, so the votes in it must
   * not count.
   */
  boolean reported(Incarnation disk, Boot boot, long group) {
    Sighting now =
        sightings.computeIfPresent(
            disk, (_, seen) -> seen.boot().isSameAs(boot) ? seen.reaching(group) : seen);
    return now == null || now.boot().isSameAs(boot);
  }

  /** The highest write group that {@code disk} is known to have had; 0 if none is. */
  long groupOf(Incarnation disk) {
    Sighting seen = sightings.get(disk);
    return seen == null ? 0 : seen.group();
  }

  /** Makes the reported write groups durable. Throws {@link UncheckedIOException} if it cannot. */
  void save() {
    groups.save(
        sightings.values().stream()
            .map(seen -> new Boot(seen.boot().boot(), seen.boot().process(), seen.group())));
  }

  private @Nullable Refusal note(Incarnation disk, List<Boot> boots) {
    SequencedSet<Incarnation> nextOrder = new LinkedHashSet<>(order);
    nextOrder.addLast(disk);
    List<Incarnation> others = nextOrder.stream().filter(isMember.negate()).toList();
    others.reversed().stream().skip(OTHERS_MAX).forEach(nextOrder::remove);
    Map<Incarnation, Sighting> next = new HashMap<>(sightings);
    Sighting started = Sighting.of(boots.getLast());
    next.put(disk, started);
    try {
      Folders.replace(file, encode(nextOrder, next));
      // During that write, the previous process may have come back and voted.
      Sighting kept =
          sightings.merge(
              disk, started, (seen, _) -> seen.objectionTo(boots) == null ? started : seen);
      String objection = kept.objectionTo(boots);
      if (objection != null) {
        Folders.replace(file, encode(order, sightings));
        return Refusal.staleDisk(objection);
      }
    } catch (UncheckedIOException e) {
      return Refusal.plain(
          "cannot be admitted, because its boot count cannot be saved: " + e.getCause());
    }
    order = nextOrder;
    sightings.keySet().retainAll(nextOrder);
    return null;
  }

  private static String encode(SequencedSet<Incarnation> disks, Map<Incarnation, Sighting> of) {
    StringBuilder lines = new StringBuilder();
    for (Incarnation disk : disks) {
      lines.append(new UUID(disk.high(), disk.low())).append(' ');
      lines.append(BootText.of(Objects.requireNonNull(of.get(disk)).boot())).append('\n');
    }
    return SealedText.seal(lines.toString());
  }

  private Map<Incarnation, Sighting> decode(String sealed) {
    Map<Incarnation, Sighting> found = new LinkedHashMap<>();
    for (String line : SealedText.open(sealed).lines().toList()) {
      String[] words = line.split(" ", 2);
      UUID id = UUID.fromString(words[0]);
      var disk = new Incarnation(id.getMostSignificantBits(), id.getLeastSignificantBits());
      found.put(disk, Sighting.of(groups.complete(BootText.parse(words[1]))));
    }
    return found;
  }
}
