package dev.ordinal.node.folder;

import com.google.common.base.Preconditions;
import dev.ordinal.server.certificate.CertificateFolder;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The secrets that all servers share. The store records only which bundle is in force.
 *
 * <p>A rotation takes three revisions: it adds the new keys, uses them, and drops the old ones.
 * Machines that are one revision apart work together.
 *
 * @param revision rises with each change; 0 for the keys of {@code init}
 * @param id tells two proposals for one revision apart
 * @param settled the keys from before {@code rotation}
 * @param secretKeys the keys of the secrets of tasks; the first encrypts
 */
public record KeyBundle(
    long revision,
    UUID id,
    Keys settled,
    List<String> secretKeys,
    Optional<Rotation> rotation,
    Optional<BackupPlan> backup) {
  /** Former keys of secrets stay, because a restore or a revert can bring their rows back. */
  private static final int SECRET_KEYS_MAX = 100;

  /** The keys behind certificates and access keys. Those of {@code init} have the empty ID. */
  public record Keys(String id, CertificateFolder.Authority authority, String clusterKey) {}

  /** A rotation that has not ended. What it does not replace is empty, or the same as before. */
  public record Rotation(Keys next, Optional<String> secretKey, boolean inUse) {}

  public KeyBundle {
    secretKeys = List.copyOf(secretKeys);
  }

  /** The keys that sign for the servers. */
  public Keys inUse() {
    return rotation.filter(Rotation::inUse).map(Rotation::next).orElse(settled);
  }

  /** The keys that will be left after the rotation. */
  public Keys newest() {
    return rotation.map(Rotation::next).orElse(settled);
  }

  /** The certificates of all trusted authorities. */
  public String authorities() {
    return Stream.of(settled, newest())
        .map(each -> each.authority().certificate())
        .distinct()
        .collect(Collectors.joining());
  }

  /** The first revision of a rotation. */
  public KeyBundle adding(Keys next, Optional<String> secretKey) {
    Preconditions.checkState(rotation.isEmpty(), "a rotation is under way");
    return revised(
        settled,
        Stream.concat(secretKeys.stream().limit(SECRET_KEYS_MAX - 1), secretKey.stream()),
        Optional.of(new Rotation(next, secretKey, false)));
  }

  /** The next revision of the rotation that is under way. */
  public KeyBundle advanced() {
    Rotation present = rotation.orElseThrow();
    return present.inUse()
        ? revised(present.next(), secretKeys.stream(), Optional.empty())
        : revised(
            settled,
            Stream.concat(present.secretKey().stream(), secretKeys.stream()),
            Optional.of(new Rotation(present.next(), present.secretKey(), true)));
  }

  private KeyBundle revised(Keys keys, Stream<String> ofSecrets, Optional<Rotation> state) {
    return new KeyBundle(
        revision + 1, UUID.randomUUID(), keys, ofSecrets.distinct().toList(), state, backup);
  }

  /** Whether a rotation has led from {@code former}, the revision before, to this one. */
  public boolean isRotatedFrom(KeyBundle former) {
    return !rotation.equals(former.rotation);
  }

  /** Whether it has the keys that {@code other} signs and encrypts with. */
  public boolean covers(KeyBundle other) {
    return List.of(settled, newest()).contains(other.inUse())
        && secretKeys.contains(other.secretKeys.getFirst());
  }

  /** The next revision, with another backup or none. */
  public KeyBundle withBackup(Optional<BackupPlan> plan) {
    return new KeyBundle(revision + 1, UUID.randomUUID(), settled, secretKeys, rotation, plan);
  }

  @Override
  public String toString() {
    return "revision " + revision + " of the keys";
  }
}
