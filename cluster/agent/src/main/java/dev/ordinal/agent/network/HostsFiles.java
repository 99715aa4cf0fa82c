package dev.ordinal.agent.network;

import dev.ordinal.agent.network.plan.HostsText;
import dev.ordinal.manager.network.Directory;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the aliases in the hosts files of containers, which then find them while no agent runs.
 * Docker's own extra hosts cannot change, but an alias can come, go and get another address.
 * Thread-safe.
 */
public final class HostsFiles {
  private static final Logger LOG = LoggerFactory.getLogger(HostsFiles.class);

  /** A container can write to its file. A larger one is left alone. */
  private static final int BYTES_MAX = 1 << 20;

  private final Map<Path, Owner> files = new HashMap<>();

  /** See {@link HostsText#aliases}. */
  private Map<String, SortedMap<String, String>> aliases = Map.of();

  private record Owner(String task, String resolver) {}

  /** Keeps a file of the task with this ARN, which asks for names at {@code resolver}. */
  public synchronized void add(String task, Path file, String resolver) {
    files.put(file, new Owner(task, resolver));
    if (aliases.containsKey(resolver)) {
      write(file, resolver);
    }
  }

  public synchronized void remove(String task) {
    files.values().removeIf(owner -> owner.task().equals(task));
  }

  /** Updates the files whose aliases have changed. */
  public synchronized void follow(Directory directory) {
    Map<String, SortedMap<String, String>> before = aliases;
    aliases = HostsText.aliases(directory);
    files.forEach((file, owner) -> {
      if (!Objects.equals(before.get(owner.resolver()), aliases.get(owner.resolver()))) {
        write(file, owner.resolver());
      }
    });
  }

  /** The file is mounted and in use, so it is neither replaced nor emptied. */
  private void write(Path file, String resolver) {
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
      long length = open.length();
      if (length > BYTES_MAX) {
        throw new IOException("%s has over %d bytes".formatted(file, BYTES_MAX));
      }
      byte[] present = new byte[(int) length];
      open.readFully(present);
      byte[] next =
          HostsText.with(
                  new String(present, StandardCharsets.ISO_8859_1),
                  aliases.getOrDefault(resolver, new TreeMap<>()))
              .getBytes(StandardCharsets.ISO_8859_1);
      open.seek(0);
      open.write(next);
      open.setLength(next.length);
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("cause", e.getMessage())
          .log("the aliases in a container's hosts file cannot be updated");
    }
  }
}
