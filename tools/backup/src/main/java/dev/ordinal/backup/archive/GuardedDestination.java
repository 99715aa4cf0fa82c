package dev.ordinal.backup.archive;

import dev.ordinal.backup.destination.Destination;
import dev.ordinal.backup.destination.Destination.StoredObject;
import java.util.List;
import java.util.Optional;

/**
 * Runs a check before each write and each deletion. A mount can put other content at an address at
 * any time, so one check at the start is not enough.
 *
 * @param check throws to refuse the change
 */
public record GuardedDestination(Destination target, Runnable check) implements Destination {
  @Override
  public void put(String name, byte[] content) {
    check.run();
    target.put(name, content);
  }

  @Override
  public void putIfAbsent(String name, byte[] content) {
    check.run();
    target.putIfAbsent(name, content);
  }

  @Override
  public void delete(String name) {
    check.run();
    target.delete(name);
  }

  @Override
  public Optional<byte[]> get(String name) {
    return target.get(name);
  }

  @Override
  public List<StoredObject> list(String folder) {
    return target.list(folder);
  }

  @Override
  public void close() {
    target.close();
  }

  @Override
  public String toString() {
    return target.toString();
  }
}
