package dev.ordinal.manager.catalog;

import com.google.common.base.Strings;
import com.google.common.primitives.Bytes;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Realm;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Builds the keys of the {@link Archive}. cluster/README.md has the table. */
@Internal
public final class ArchiveKeys {
  private static final String ROOT_TEXT = "ecs/~archive/";

  /** It lies under {@code ecs/}, so the same rights apply. Mirrors leave it out. */
  public static final Key ROOT = Key.of(ROOT_TEXT);

  /** This counter changes with every change of the archived records, and mirrors have it. */
  public static final Key BYTES = Keys.ARCHIVE_SIZE.key("bytes");

  /** The keys of all {@link #pinUse} rows. */
  public static final KeyRange PIN_USES = KeyRange.prefix(key("pin-uses", ""));

  private static final int LIVE_ROOT_BYTES = Keys.ROOT.toBytes().length;
  private static final int NUMBER_DIGITS = 19;

  private ArchiveKeys() {}

  /** Returns where the row with this key is kept in the archive. */
  public static Key of(Key live) {
    return rebased(live, LIVE_ROOT_BYTES, ROOT);
  }

  static KeyRange of(KeyRange live) {
    return new KeyRange(of(live.start()), of(Objects.requireNonNull(live.end())));
  }

  static Key live(Key archived) {
    return rebased(archived, ROOT_TEXT.length(), Keys.ROOT);
  }

  private static Key rebased(Key key, int rootBytes, Key root) {
    byte[] bytes = key.toBytes();
    return Key.of(Bytes.concat(root.toBytes(), Arrays.copyOfRange(bytes, rootBytes, bytes.length)));
  }

  static Key key(String... parts) {
    return Key.of(ROOT_TEXT + String.join("/", parts));
  }

  /** Returns the counter of the archived tasks of a cluster. */
  public static Key taskCount(String cluster) {
    return Keys.ARCHIVE_SIZE.key("tasks", cluster);
  }

  /**
   * Returns the key of a list of IDs. The newest list sorts first.
   *
   * @param group null: the list has tasks of any group
   */
  public static Key index(String cluster, @Nullable String group, long endMillis, String name) {
    return key(
        "index",
        cluster,
        group == null
            ? "all"
            : UUID.nameUUIDFromBytes(group.getBytes(StandardCharsets.UTF_8)).toString(),
        sortable(Long.MAX_VALUE - Math.max(0, endMillis)),
        name);
  }

  /** Returns the key of the empty row by which a bundle keeps a task definition from removal. */
  public static Key definitionUse(String definition, String bundle) {
    return key("definition-uses", Realm.name(Realm.Kind.TASK_DEFINITION, definition), bundle);
  }

  /**
   * Returns the key of the empty row by which an archived job keeps the outcome of a dependency.
   */
  public static Key pinUse(String job, String pin) {
    return key("pin-uses", job, pin);
  }

  static String sortable(long number) {
    return Strings.padStart(Long.toString(Math.max(0, number)), NUMBER_DIGITS, '0');
  }
}
