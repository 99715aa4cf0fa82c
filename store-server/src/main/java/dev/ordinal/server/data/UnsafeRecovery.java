package dev.ordinal.server.data;

import dev.ordinal.consensus.core.LogChange;
import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.core.SoleSurvivor;
import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.consensus.log.Identity;
import dev.ordinal.journal.store.RocksStateStore;
import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.journal.store.StateOwner;
import dev.ordinal.journal.store.StateRefused;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.files.Folders;
import dev.ordinal.server.net.NodeAddress;
import dev.ordinal.server.replica.LogReplay;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Forces a new one-node cluster from a stopped replica after a permanent loss of quorum ({@link
 * SoleSurvivor}). The cluster gets a new history ID, and a {@link SuccessorState}.
 *
 * <p>Outcomes depend on the history that a transaction read in. So the whole log is first applied
 * in the old history and truncated: no old slot is ever applied in the new one. The recovery can be
 * run again after a crash at any point. No server starts meanwhile: it would go on alone in the old
 * history, and give out the order IDs of the lost commits.
 */
public final class UnsafeRecovery {
  /** This file is written first, and deleted last. */
  private static final String BEGUN = "recovery.begun";

  private final Path dir;
  private final Identity identity;
  private final Profile profile;
  private final SuccessorState successor;

  /** Throws {@link ConfigRefused} if {@code dir} is damaged, and another replica should be used. */
  public UnsafeRecovery(Path dir) {
    this.dir = dir;
    this.identity = DataDirectory.identify(dir);
    this.profile = Formatting.profile(dir);
    this.successor = new SuccessorState(dir);
    Replacement.requireNone(dir);
    DamageMarkers markers = new DamageMarkers(dir);
    for (Part part : Part.values()) {
      String why = markers.about(part);
      if (why != null) {
        throw refused(why);
      }
    }
    if (new Renewal(dir).hasFormer()) {
      throw refused(
          "it discarded its log to rejoin the cluster; its old data is in its folder"
              + " 'former'");
    }
  }

  /**
   * The replica that would be recovered.
   *
   * @param profile the profile to format the other nodes with
   * @param recovered the contents of its log
   */
  public record Survivor(Identity identity, Profile profile, RecoveredState recovered) {
    /** The last slot in its log. Recovery treats it as decided. */
    public long accepted() {
      return recovered.decided() + recovered.tail().size();
    }
  }

  /** Throws {@link ConfigRefused} if a recovery of {@code dir} has begun and not finished. */
  public static void requireFinished(Path dir) {
    if (Files.exists(dir.resolve(BEGUN))) {
      throw new ConfigRefused(
          "the recovery of %s has not finished: repeat its command with --accept-loss"
              .formatted(dir));
    }
  }

  /** Whether {@link #run} was interrupted in its last step, and only has to be run again. */
  public boolean wasInterrupted() {
    if (successor.isBuilt()) {
      return true;
    }
    try {
      long _ = RocksStateStore.label(state(), owner(identity.historyId())).history();
      return false;
    } catch (StateRefused e) {
      return e.reason() == StateRefused.Reason.OTHER_OWNER;
    }
  }

  /** Describes the replica. It changes no more than a normal start does. */
  public Survivor inspect() {
    try (DataFolder folder = open()) {
      return new Survivor(identity, profile, folder.recovered());
    }
  }

  /** Says what the replica has, so that a person can choose among several. */
  public String describe() {
    if (wasInterrupted()) {
      return "an earlier recovery was interrupted; --accept-loss completes it";
    }
    Survivor found = inspect();
    return String.format(
        "node %d of cluster %s, in history %s, where %s voted:%n"
            + "accepted in ballot %s through slot %d, decided through slot %d",
        identity.nodeId(),
        identity.clusterId(),
        identity.historyId(),
        found.recovered().range().configuration().voters(),
        found.recovered().accepted(),
        found.accepted(),
        found.recovered().decided());
  }

  /** Recovers, and returns the new history ID. */
  public UUID run() {
    UUID history = identity.historyId();
    if (!wasInterrupted()) {
      decideAlone();
      applyAll();
      forgetOthers();
      history = Succession.after(history);
      DataDirectory.enterHistory(dir, history);
    }
    try {
      successor.install(owner(history));
      Files.deleteIfExists(dir.resolve(BEGUN));
      Folders.sync(dir);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the new state in %s: %s".formatted(dir, e), e);
    }
    return history;
  }

  private void decideAlone() {
    try (DataFolder folder = open()) {
      Folders.replace(dir.resolve(BEGUN), "");
      RecoveredState recovered = folder.recovered();
      var changes = SoleSurvivor.changes(recovered, identity.nodeId(), identity.disk());
      folder.log().write(recovered.writeGroup() + 1, changes);
    }
  }

  private void applyAll() {
    try (DataFolder folder = open()) {
      RecoveredState recovered = folder.recovered();
      LogReplay.run(folder.journal(), folder.log(), recovered);
      long _ = folder.journal().flush();
      LogPoint end = new LogPoint(recovered.decided(), recovered.decidedHash());
      folder.log().write(recovered.writeGroup() + 1, List.of(new LogChange.RaiseBase(end)));
    }
  }

  private void forgetOthers() {
    NodeAddress self = LastAddresses.remembered(dir).byNode().get(identity.nodeId());
    LastAddresses.remember(
        dir, new Members(self == null ? Map.of() : Map.of(identity.nodeId(), self)));
  }

  private DataFolder open() {
    DataFolder folder =
        new DataFolder(
            new ServerConfig.Node(dir, identity.nodeId(), identity.clusterId()),
            StateMemory.SMALL,
            Stores.DIRECT,
            failure -> {
              throw failure;
            });
    if (folder.recovered().range().configuration().number() == 0) {
      folder.close();
      throw refused("it has not replicated anything from its cluster yet");
    }
    return folder;
  }

  private Path state() {
    return dir.resolve(Formatting.STATE);
  }

  private StateOwner owner(UUID history) {
    return new StateOwner(Formatting.bits(identity.clusterId()), Formatting.bits(history));
  }

  private ConfigRefused refused(String why) {
    return new ConfigRefused(
        "%s cannot go on alone, choose another replica: %s".formatted(dir, why));
  }
}
