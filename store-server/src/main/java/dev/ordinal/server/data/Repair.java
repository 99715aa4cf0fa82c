package dev.ordinal.server.data;

import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.consensus.log.Identity;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs the parts that {@link DamageMarkers} name, before a server starts. An untrusted log is
 * discarded ({@link Renewal}). A damaged state is rebuilt: by replaying the log if that is
 * complete, or else from another replica's snapshot.
 */
public final class Repair {
  private static final Logger LOG = LoggerFactory.getLogger(Repair.class);
  private static final String DAMAGED = "state.damaged";

  /**
   * A request for a snapshot.
   *
   * @param members the last known addresses of this node and the others
   * @param slot the snapshot must include this slot
   * @param former a folder whose intact files may be reused
   */
  public record Need(Identity identity, Profile profile, Members members, long slot, Path former) {}

  private final Path dir;
  private final DamageMarkers markers;
  private final Renewal renewal;
  private final Consumer<Need> supplier;

  /** {@code supplier} blocks until a suitable snapshot is ready to be installed. */
  public Repair(Path dir, Consumer<Need> supplier) {
    this.dir = dir;
    this.markers = new DamageMarkers(dir);
    this.renewal = new Renewal(dir);
    this.supplier = supplier;
  }

  /**
   * Repairs all marked parts. It can be run again after a crash at any point.
   *
   * @throws Damage if it needs another member, and none is known
   */
  public void run() {
    try {
      if (renewal.finish()) {
        markers.settle(Part.LOG);
        markers.settle(Part.STATE);
      }
      if (markers.about(Part.LOG) != null) {
        renew();
      } else if (markers.about(Part.STATE) != null) {
        restore();
      } else {
        Folders.delete(dir.resolve(DAMAGED));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot repair " + dir, e);
    }
  }

  private void renew() throws IOException {
    String why = markers.about(Part.LOG);
    Identity identity = DataDirectory.identify(dir);
    if (isAlone(identity)) {
      throw new Damage(
          Part.LOG,
          "%s; no other member is known to recover from: restore a backup of %s"
              .formatted(why, dir));
    }
    LOG.warn(
        "the log cannot be trusted; node {} sets it aside and rejoins by itself as a non-voter: {}",
        identity.nodeId(),
        why);
    renewal.begin(identity, Formatting.profile(dir));
    renewal.finish();
    markers.settle(Part.LOG);
    markers.settle(Part.STATE);
  }

  private void restore() throws IOException {
    String why = markers.about(Part.STATE);
    Identity identity = DataDirectory.identify(dir);
    Profile profile = Formatting.profile(dir);
    long base;
    try (LogStore log = DataFolder.openLog(dir).log()) {
      base = log.base().slot();
    } catch (Damage e) {
      markers.note(Part.LOG, String.valueOf(e.getMessage()));
      renew();
      return;
    }
    if (base > 0 && isAlone(identity)) {
      throw new Damage(
          Part.STATE,
          ("%s; the log is truncated through slot %d, and no other member is known to"
                      + " fetch a snapshot from:")
                  .formatted(why, base)
              + " restore a backup of %s".formatted(dir));
    }
    LOG.warn("rebuilding the state: {}", why);
    Path state = dir.resolve(Formatting.STATE);
    if (Files.exists(state)) {
      Folders.delete(dir.resolve(DAMAGED));
      Files.move(state, dir.resolve(DAMAGED), StandardCopyOption.ATOMIC_MOVE);
    }
    Formatting.state(dir, identity, profile);
    if (base > 0) {
      Members members = LastAddresses.remembered(dir);
      supplier.accept(new Need(identity, profile, members, base, dir.resolve(DAMAGED)));
    }
    markers.settle(Part.STATE);
  }

  /** Whether no other member is known, or this node's own address is not. */
  private boolean isAlone(Identity identity) {
    List<Integer> nodes = LastAddresses.remembered(dir).nodes();
    return nodes.size() < 2 || !nodes.contains(identity.nodeId());
  }
}
