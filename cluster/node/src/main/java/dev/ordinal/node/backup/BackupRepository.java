package dev.ordinal.node.backup;

import dev.ordinal.backup.archive.Archive;
import dev.ordinal.backup.archive.GuardedDestination;
import dev.ordinal.backup.destination.Destination;
import dev.ordinal.backup.destination.PortableDestination;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.BackupKey;
import dev.ordinal.backup.format.PassphraseSeal;
import dev.ordinal.node.folder.BackupPlan;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.server.data.Succession;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The destination of a cluster's backup. Its methods throw {@link BackupException}.
 *
 * <p>Each history has an ordinary backup in {@code HISTORY/}, and an empty object {@code
 * histories/HISTORY}. {@code keys/HISTORY.REVISION} is a sealed {@link SavedCluster}. So the
 * servers of a history that was left overwrite nothing of its successor.
 *
 * <p>Only {@link #begin} writes without the proof that the destination has this cluster's backup.
 */
public final class BackupRepository implements AutoCloseable {
  private static final String HISTORIES = "histories/";
  private static final String KEYS = "keys/";
  private static final String ID = "([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})";
  private static final Comparator<UUID> BY_SUCCESSION =
      Comparator.comparingLong(UUID::getLeastSignificantBits);
  private static final Comparator<KeysName> BY_AGE =
      Comparator.comparing(KeysName::history, BY_SUCCESSION).thenComparingLong(KeysName::revision);

  private final PortableDestination place;
  private final Destination root;

  private record KeysName(UUID history, long revision) {
    static KeysName of(SealedKeys keys) {
      return new KeysName(keys.history(), keys.revision());
    }

    String text() {
      return KEYS + history + "." + revision;
    }
  }

  public BackupRepository(PortableDestination place) {
    this.place = place;
    this.root = place.open();
  }

  /** The newest comes first. */
  List<UUID> histories() {
    return Stream.concat(listedHistories(), keys().stream().map(KeysName::history))
        .distinct()
        .sorted(BY_SUCCESSION.reversed())
        .toList();
  }

  private Stream<UUID> listedHistories() {
    return names(HISTORIES, ID).map(name -> UUID.fromString(name.group(1)));
  }

  private List<KeysName> keys() {
    return names(KEYS, ID + "\\.(\\d{1,18})")
        .map(name -> new KeysName(UUID.fromString(name.group(1)), Long.parseLong(name.group(2))))
        .sorted(BY_AGE.reversed())
        .toList();
  }

  private Stream<Matcher> names(String folder, String form) {
    Pattern pattern = Pattern.compile(folder + form);
    return root.list(folder).stream()
        .map(each -> pattern.matcher(each.name()))
        .filter(Matcher::matches);
  }

  boolean hasKeys() {
    return !keys().isEmpty();
  }

  /** Whether it has this revision of the keys, and this user can read it. */
  public boolean has(UUID history, KeyBundle bundle) {
    return root.get(new KeysName(history, bundle.revision()).text()).isPresent();
  }

  /** Whether {@code key} opens the data of {@code history}, or else the newest; empty: no data. */
  Optional<Boolean> opensWith(UUID history, String key) {
    for (UUID each : Stream.concat(Stream.of(history), histories().stream()).distinct().toList()) {
      try (Destination folder = place.resolve(each.toString()).open()) {
        Optional<Boolean> opens = Archive.opensWith(folder, BackupKey.of(key));
        if (opens.isPresent()) {
          return opens;
        }
      }
    }
    return Optional.empty();
  }

  /** Throws if the destination belongs to another cluster, or to a successor. */
  void requireLineage(UUID history) {
    for (UUID other : histories()) {
      if (!other.equals(history) && !Succession.replaces(history, other)) {
        throw Kind.CONFLICT.of(
            "%s has the backup of another cluster, or of one that has replaced this; name a"
                + " new destination",
            place);
      }
    }
  }

  /** Whether it has the backup of {@code plan}. Throws if it has another one. */
  private boolean isBegun(UUID history, BackupPlan plan) {
    requireLineage(history);
    Optional<Boolean> opens = opensWith(history, plan.key());
    if (!opens.orElse(true)) {
      throw Kind.CONFLICT.of(
          "%s has a backup with another key; run 'ordinal node backup set' with its passphrase,"
              + " or with a new destination",
          place);
    }
    // Before the first copy, only the keys show that 'backup set' has chosen this destination.
    return opens.isPresent()
        || keys().stream().flatMap(each -> read(each).stream()).anyMatch(plan.seal()::hasSealed);
  }

  /** Throws unless the destination has this cluster's backup. */
  void requireOwn(UUID history, BackupPlan plan) {
    if (!isBegun(history, plan)) {
      throw Kind.UNAVAILABLE.of(
          "%s has no backup; mount it, or repeat 'ordinal node backup set'", place);
    }
  }

  /** As {@link #save}, but it also accepts a destination without a backup. */
  public void begin(SealedKeys keys) {
    if (!isBegun(keys.history(), keys.plan()) && root.get(Archive.IDENTITY).isPresent()) {
      throw Kind.CONFLICT.of("%s has the backup of a store; name a new destination", place);
    }
    write(keys, root);
  }

  /** Saves the keys in this cluster's backup, unless they are there and intact. */
  public void save(SealedKeys keys) {
    requireOwn(keys.history(), keys.plan());
    write(keys, guardedFor(keys));
  }

  /** Saves the keys in force. Then it deletes earlier ones, which may have an old passphrase. */
  void saveAndPrune(SealedKeys inForce) {
    save(inForce);
    keys().stream()
        .filter(each -> BY_AGE.compare(each, KeysName.of(inForce)) < 0)
        .forEach(each -> guardedFor(inForce).delete(each.text()));
  }

  /** Keys also seem lost if the volume has gone since the last proof. */
  private Destination guardedFor(SealedKeys keys) {
    return new GuardedDestination(root, () -> requireOwn(keys.history(), keys.plan()));
  }

  private void write(SealedKeys keys, Destination target) {
    Set<UUID> unlisted = new HashSet<>(histories());
    unlisted.add(keys.history());
    listedHistories().forEach(unlisted::remove);
    for (UUID history : unlisted) {
      // This gives the history's folder the owner of the destination. Pruning deletes the draft.
      target.put(history + "/" + Destination.DRAFTS + history, new byte[0]);
      target.put(HISTORIES + history, new byte[0]);
    }
    KeysName name = KeysName.of(keys);
    if (read(name).filter(found -> Arrays.equals(found, keys.content())).isEmpty()) {
      target.put(name.text(), keys.content());
    }
  }

  private Optional<byte[]> read(KeysName name) {
    return BackupException.unlessDamaged(() -> root.get(name.text())).flatMap(found -> found);
  }

  void requireKeys() {
    if (!hasKeys()) {
      throw Kind.INVALID.of(
          "%s has no backup of a cluster, or has lost its folder 'keys'; check that it is mounted,"
              + " and is the destination of 'ordinal node backup set'",
          place);
    }
  }

  /** The newest keys that the passphrase opens, and that open the data. */
  public SavedCluster open(String passphrase) {
    requireKeys();
    return keys().stream()
        .flatMap(each -> open(each, passphrase).stream())
        .findFirst()
        .orElseThrow(() ->
            Kind.INVALID.of(
                "the passphrase is not the one for %s, or its folder 'keys' is damaged", place));
  }

  private Optional<SavedCluster> open(KeysName name, String passphrase) {
    return root.get(name.text())
        .flatMap(sealed -> PassphraseSeal.open(sealed, passphrase))
        .map(json -> JsonMapper.shared().readValue(json, SavedCluster.class))
        .filter(saved -> opensWith(name.history(), saved.plan().key()).orElse(true));
  }

  @Override
  public void close() {
    root.close();
  }
}
