package dev.ordinal.server.backup;

import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.log.Identity;
import dev.ordinal.journal.backup.Beginnings;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.LeaseBounds;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.store.StateLoader;
import dev.ordinal.journal.store.StateOwner;
import dev.ordinal.proto.backup.v1.BasePart;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.RestoredFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Makes the data directories of a new store from a backup. It builds the state once, and copies it
 * to the other directories. It may be killed at any point and run again: no server starts on a
 * directory that it has not finished.
 */
public final class Restore implements BackupSink {
  private RestorePlan plan;
  private final Runnable stepDone;
  private final NavigableMap<Integer, RestoredFolder> folders = new TreeMap<>();
  private final BackupReplay replay;
  private boolean finished;

  /**
   * Takes the directories of {@code plan}. Each must be missing, empty, or left by a restore that
   * no server has started on.
   *
   * @throws ConfigRefused if one is not
   */
  public Restore(RestorePlan plan) {
    this(plan, () -> {});
  }

  /** The default for {@link RestorePlan#archiveEnd}, if the source ends at {@code last}. */
  public static long aboveNow(long last) {
    return Beginnings.above(last, Instant.now());
  }

  /** For tests: {@code stepDone} runs after each step that changes a directory. */
  Restore(RestorePlan plan, Runnable stepDone) {
    this.plan = plan;
    this.stepDone = stepDone;
    try {
      takeFolders();
      replay = new BackupReplay(folders.firstEntry().getValue().state(), plan.order());
    } catch (RuntimeException e) {
      releaseFolders();
      throw e;
    }
  }

  private void takeFolders() {
    try {
      for (Path dir : plan.folders().values()) {
        RestoredFolder.requireFree(dir);
      }
      for (Map.Entry<Integer, Path> node : plan.folders().entrySet()) {
        folders.put(node.getKey(), RestoredFolder.begin(node.getValue()));
        stepDone.run();
      }
    } catch (IOException e) {
      throw failed(e);
    }
  }

  @Override
  public void add(BasePart part) {
    if (part.getHeader().getCluster().equals(plan.cluster().toString())) {
      throw new ConfigRefused(
          "%s is the ID of the saved cluster, whose replicas could come back: choose a new UUID"
              .formatted(plan.cluster()));
    }
    replay.add(part);
    stepDone.run();
  }

  @Override
  public boolean add(ChangeBatch batch) {
    boolean wantsMore = replay.add(batch);
    stepDone.run();
    return wantsMore;
  }

  /** Completes the directories. Servers can start on them when this returns. */
  public RestoredStore finish() {
    return finish(
        Formatting.founderIdentity(plan.cluster(), folders.firstKey(), plan.members()).historyId());
  }

  /** The same for a source that has gone on: the margin is added to {@code above}. */
  public RestoredStore finishAbove(long above) {
    plan =
        new RestorePlan(
            plan.cluster(), plan.members(), plan.folders(), plan.profile(), plan.order(), above);
    return finish();
  }

  /** The same with a chosen history, such as a successor of the saved one. */
  public RestoredStore finish(UUID history) {
    StateLoader state = replay.completeRows();
    Profile profile = profile();
    StateOwner owner = Formatting.owner(identity(folders.firstKey(), history));
    Head head = FirstHead.of(plan, profile, owner.history(), replay);
    List<LeaseImage> leases = replay.leases();
    requireRoom(profile, leases);
    state.seal(owner.cluster(), head, leases);
    stepDone.run();
    for (RestoredFolder other : folders.tailMap(folders.firstKey(), false).values()) {
      state.copyTo(other.state());
      stepDone.run();
    }
    replay.close();
    LogPoint base = new LogPoint(FirstHead.SLOT, EntryHash.of(head.slot().entryHash().bytes()));
    folders.forEach((node, folder) -> {
      folder.format(identity(node, history), plan.members(), profile, base);
      stepDone.run();
    });
    finished = true;
    for (RestoredFolder folder : folders.values()) {
      folder.finish();
      stepDone.run();
    }
    return new RestoredStore(
        plan.cluster(), head.history(), head.order().order(), replay.rowCount(), leases.size());
  }

  /** A replica keeps all leased keys on its heap, and would not start with too many. */
  private void requireRoom(Profile profile, List<LeaseImage> leases) {
    LeaseBounds bounds = LeaseBounds.of(profile.horizon());
    String saved = replay.header().getProfile();
    if (profile == Profile.SMALL && saved.equals(Profile.LARGE.label()) && !bounds.admit(leases)) {
      throw new ConfigRefused(
          ("the backup's leases exceed the %d keys or %d MiB of the profile small:"
                  + " use --profile large")
              .formatted(bounds.keysMax(), bounds.bytesMax() >> 20));
    }
  }

  private Identity identity(int node, UUID history) {
    return Identity.founder(plan.cluster(), history, node, plan.members().nodes());
  }

  private Profile profile() {
    Profile chosen = plan.profile();
    String saved = replay.header().getProfile();
    return chosen != null
        ? chosen
        : Arrays.stream(Profile.values())
            .filter(profile -> profile.label().equals(saved))
            .findAny()
            .orElseThrow(() ->
                new ConfigRefused(
                    "the backup's profile '%s' is unknown: choose one".formatted(saved)));
  }

  /** Frees the disk space of a restore that did not finish. */
  @Override
  public void close() {
    replay.close();
    try {
      for (RestoredFolder folder : finished ? List.<RestoredFolder>of() : folders.values()) {
        folder.erase();
      }
    } catch (IOException e) {
      throw failed(e);
    } finally {
      releaseFolders();
    }
  }

  private void releaseFolders() {
    try {
      while (!folders.isEmpty()) {
        folders.pollFirstEntry().getValue().close();
      }
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private UncheckedIOException failed(IOException cause) {
    return new UncheckedIOException(
        "cannot restore into %s: %s".formatted(plan.folders().values(), cause), cause);
  }
}
