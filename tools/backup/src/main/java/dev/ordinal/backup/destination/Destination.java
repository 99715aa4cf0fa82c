package dev.ordinal.backup.destination;

import dev.ordinal.backup.error.BackupException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Stores whole objects by name. Names are relative paths with {@code /} as separator. All methods
 * are thread-safe, and throw {@link BackupException}. {@code toString} gives the address.
 */
public interface Destination extends AutoCloseable {
  /** No larger object is read, so that a stray file cannot exhaust the memory. */
  int OBJECT_BYTES_MAX = 65 << 20;

  /** A crash may leave unfinished writes under this prefix. Nothing reads them. */
  String DRAFTS = "drafts/";

  /** One line of a listing. */
  record StoredObject(String name, long bytes, Instant modified) {
    private static final Pattern DRAFT =
        Pattern.compile(DRAFTS + "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /** Whether it is an unfinished write. Its folder may have other people's files too. */
    public boolean isDraft() {
      return DRAFT.matcher(name).matches();
    }
  }

  /** Writes or replaces an object, atomically. It is durable when this returns. */
  void put(String name, byte[] content);

  /** As {@link #put}, but an existing object stays as it is. */
  void putIfAbsent(String name, byte[] content);

  /** The content of an object; empty if there is none. */
  Optional<byte[]> get(String name);

  /** The objects in {@code folder}, sorted by name. It is empty for all, or ends with a slash. */
  List<StoredObject> list(String folder);

  /** Deletes an object. A missing one is no error. */
  void delete(String name);

  /** The full address of an object, for messages. */
  default String addressOf(String name) {
    return this + "/" + name;
  }

  @Override
  void close();
}
