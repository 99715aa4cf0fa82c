package dev.ordinal.node.enrol;

import com.google.common.base.Stopwatch;
import dev.ordinal.client.Snapshot;
import dev.ordinal.manager.catalog.SnapshotCatalog;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.secrets.Keyring;
import dev.ordinal.manager.secrets.SecretStore;
import dev.ordinal.manager.secrets.UnusableSecretException;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.ClusterKey;
import dev.ordinal.node.registry.KeyRevisions;
import dev.ordinal.node.registry.Machine;
import dev.ordinal.node.registry.Profiles;
import dev.ordinal.server.certificate.CertificateFolder;
import dev.ordinal.terminal.Complaint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Replaces keys step by step. All its state is in the bundle, so any server can go on with it. */
public final class KeyRotation {
  private static final int NAMES_SHOWN_MAX = 10;
  private static final Duration GRACE = Enrolment.PAUSE.multipliedBy(2);

  /** What can be replaced. */
  public enum Part {
    AUTHORITY,
    CLUSTER,
    SECRETS;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final ServerAccess server;
  private final KeyChange change;
  private final Set<Part> due;
  private final boolean force;
  private final Stopwatch atFirstStep = Stopwatch.createUnstarted();

  /** Whether an earlier command has made some of the new keys. */
  private boolean hasResumed;

  /**
   * Without {@code parts}, it only finishes a rotation. With {@code force}, it waits neither for
   * profiles nor for workers that stay disconnected.
   */
  public KeyRotation(ServerAccess server, Set<Part> parts, boolean force) {
    this.server = server;
    this.change = new KeyChange(server);
    this.due = new HashSet<>(parts);
    this.force = force;
    this.hasResumed = parts.isEmpty();
  }

  /** Does what can be done without waiting. It first finishes a rotation that is under way. */
  public Messages.Progress advance() throws InterruptedException {
    KeyBundle keys = change.current();
    keys.rotation()
        .ifPresent(rotation -> hasResumed |= due.removeIf(part -> replaces(keys, rotation, part)));
    Snapshot view = server.client().snapshot();
    List<Machine> lagging = KeyRevisions.lagging(view);
    boolean awaitsAll = !force || isInGrace(keys);
    List<String> awaited =
        lagging.stream()
            .filter(each -> awaitsAll || isNeverSkipped(view, each))
            .map(Machine::name)
            .toList();
    if (!awaited.isEmpty()) {
      return new Messages.Progress(false, "waiting for " + some(awaited));
    } else if (keys.rotation().isEmpty()) {
      return due.isEmpty() ? done() : begin(keys);
    } else if (!keys.rotation().get().inUse()) {
      requireNewProfiles(view, keys);
      change.commit(keys.advanced());
      return new Messages.Progress(
          false,
          "step 2 of 3: the machines use the new keys"
              + remark(
                  "these workers were skipped, and may need 'ordinal node reconnect'",
                  lagging.stream().map(Machine::name).toList()));
    }
    List<String> unreadable =
        keys.rotation().get().secretKey().isPresent() ? encryptSecretsAnew() : List.of();
    change.commit(keys.advanced(), () -> revokeTokens(keys));
    return new Messages.Progress(
        false,
        "step 3 of 3: the machines drop the old keys"
            + remark("put or delete these secrets, which cannot be decrypted", unreadable));
  }

  private Messages.Progress done() {
    return new Messages.Progress(
        true,
        hasResumed
            ? "an earlier rotation is finished; if keys were stolen since it began, rotate again"
            : "the keys are replaced");
  }

  /** A worker that misses step 1 trusts no server afterwards, and it may only be reconnecting. */
  private boolean isInGrace(KeyBundle keys) {
    if (keys.rotation().filter(rotation -> !rotation.inUse()).isEmpty()) {
      atFirstStep.reset();
      return false;
    } else if (!atFirstStep.isRunning()) {
      atFirstStep.start();
    }
    return atFirstStep.elapsed().compareTo(GRACE) < 0;
  }

  private static boolean replaces(KeyBundle keys, KeyBundle.Rotation rotation, Part part) {
    return switch (part) {
      case AUTHORITY -> !rotation.next().authority().equals(keys.settled().authority());
      case CLUSTER -> !rotation.next().clusterKey().equals(keys.settled().clusterKey());
      case SECRETS -> rotation.secretKey().isPresent();
    };
  }

  private static boolean isNeverSkipped(Snapshot view, Machine machine) {
    return machine.role() == Role.SERVER
        || Instances.of(new SnapshotCatalog(view), machine)
            .filter(Instances.Instance::connected)
            .isPresent();
  }

  private Messages.Progress begin(KeyBundle keys) throws InterruptedException {
    KeyBundle.Keys former = keys.settled();
    KeyBundle.Keys next =
        due.equals(Set.of(Part.SECRETS))
            ? former
            : new KeyBundle.Keys(
                UUID.randomUUID().toString(),
                due.contains(Part.AUTHORITY)
                    ? CertificateFolder.newAuthority()
                    : former.authority(),
                due.contains(Part.CLUSTER) ? ClusterKey.random() : former.clusterKey());
    KeyBundle added =
        keys.adding(
            next, due.contains(Part.SECRETS) ? Optional.of(Keyring.newKey()) : Optional.empty());
    change.commit(added, () -> revokeTokens(added));
    due.clear();
    return new Messages.Progress(false, "step 1 of 3: the machines accept the new keys");
  }

  /** A token pins the authorities, and derives from the cluster's key. */
  private void revokeTokens(KeyBundle keys) {
    if (!keys.newest().equals(keys.settled())) {
      server.tokens().revokeAll();
    }
  }

  private void requireNewProfiles(Snapshot view, KeyBundle keys) {
    List<String> old =
        Profiles.all(view).stream()
            .filter(each ->
                each.isValid(Instant.now())
                    && each.isOf(keys.settled())
                    && !each.isOf(keys.newest()))
            .map(Profiles.Entry::name)
            .toList();
    if (!old.isEmpty() && !force) {
      throw EcsException.client(
          "these profiles would stop working: %s. Create them again now and hand them out,"
              + " or revoke them. Then repeat this command",
          some(old));
    }
  }

  /** Returns those that it cannot decrypt. They must not keep the old keys valid. */
  private List<String> encryptSecretsAnew() {
    List<String> unreadable = new ArrayList<>();
    SecretStore secrets = new SecretStore(server.client());
    try {
      Keyring ring = Keyring.read(server.folder().secretKey());
      for (String name : secrets.outdated(ring)) {
        try {
          secrets.rekey(name, ring);
        } catch (UnusableSecretException _) {
          unreadable.add(name);
        }
      }
      return unreadable;
    } catch (IOException e) {
      throw new UncheckedIOException(Complaint.words(e), e);
    }
  }

  private static String remark(String text, List<String> names) {
    return names.isEmpty() ? "" : "; %s: %s".formatted(text, some(names));
  }

  private static String some(List<String> names) {
    return names.stream().limit(NAMES_SHOWN_MAX).collect(Collectors.joining(", "))
        + (names.size() > NAMES_SHOWN_MAX
            ? " and %d more".formatted(names.size() - NAMES_SHOWN_MAX)
            : "");
  }
}
