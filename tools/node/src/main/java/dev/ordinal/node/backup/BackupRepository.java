package dev.ordinal.node.backup;

import dev.ordinal.backup.destination.Destination;
import dev.ordinal.backup.destination.PortableDestination;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.format.PassphraseSeal;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.server.data.Succession;
import java.util.Comparator;
import java.util.List;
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
    return names(HISTORIES, ID)
        .map(name -> UUID.fromString(name.group(1)))
        .sorted(BY_SUCCESSION.reversed())
        .toList();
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

  public boolean hasKeys() {
    return !keys().isEmpty();
  }

  /** Whether it has this revision of the keys, and this user can read it. */
  public boolean has(UUID history, KeyBundle bundle) {
    return root.get(new KeysName(history, bundle.revision()).text()).isPresent();
  }

  /** Saves the keys, unless the destination belongs to another cluster or to a successor. */
  public void save(UUID history, SavedCluster saved) {
    List<UUID> known = histories();
    for (UUID other : known) {
      if (!other.equals(history) && !Succession.replaces(history, other)) {
        throw Kind.CONFLICT.of(
            "%s has the backup of another cluster, or of one that has replaced this; name a"
                + " new destination",
            place);
      }
    }
    if (!known.contains(history)) {
      // This gives the history's folder the owner of the destination. Pruning deletes the draft.
      root.put(history + "/" + Destination.DRAFTS + history, new byte[0]);
      root.put(HISTORIES + history, new byte[0]);
    }
    root.put(
        new KeysName(history, saved.keys().revision()).text(),
        saved.plan().seal().seal(JsonMapper.shared().writeValueAsBytes(saved)));
  }

  /** Deletes the keys that {@code inForce} has replaced, which may have an old passphrase. */
  void prune(UUID history, KeyBundle inForce) {
    KeysName kept = new KeysName(history, inForce.revision());
    keys().stream()
        .filter(each -> BY_AGE.compare(each, kept) < 0)
        .forEach(each -> root.delete(each.text()));
  }

  /** The newest keys that the passphrase opens. */
  public SavedCluster open(String passphrase) {
    if (!hasKeys()) {
      throw Kind.INVALID.of(
          "%s has no backup of a cluster; name the destination of 'ordinal node backup set'",
          place);
    }
    return keys().stream()
        .flatMap(each ->
            root
                .get(each.text())
                .flatMap(sealed -> PassphraseSeal.open(sealed, passphrase))
                .stream())
        .findFirst()
        .map(json -> JsonMapper.shared().readValue(json, SavedCluster.class))
        .orElseThrow(() ->
            Kind.INVALID.of(
                "the passphrase is not that of %s, or its folder 'keys' is damaged", place));
  }

  @Override
  public void close() {
    root.close();
  }
}
