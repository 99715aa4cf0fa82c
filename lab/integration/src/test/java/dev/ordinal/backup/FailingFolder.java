package dev.ordinal.backup;

import dev.ordinal.backup.destination.Destination;
import dev.ordinal.backup.destination.Destination.StoredObject;
import dev.ordinal.backup.destination.FolderDestination;
import dev.ordinal.backup.error.BackupException.Kind;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A real folder whose calls fail on demand. */
final class FailingFolder implements Destination {
  /** Which calls fail. */
  enum Fault {
    NONE,
    /** Writes, until something is deleted. */
    FULL,
    READ_ONLY,
    /** Writes, after they have taken effect. */
    NO_ANSWER,
    DOWN
  }

  private final FolderDestination folder;
  private final AtomicInteger failures = new AtomicInteger();
  private volatile Fault fault = Fault.NONE;
  private volatile Kind kind = Kind.UNAVAILABLE;

  FailingFolder(Path root) {
    folder = new FolderDestination(root);
  }

  void fail(Fault fault, Kind kind) {
    failures.set(0);
    this.kind = kind;
    this.fault = fault;
  }

  void heal() {
    fault = Fault.NONE;
  }

  int failures() {
    return failures.get();
  }

  private void failIf(Fault... faults) {
    if (List.of(faults).contains(fault)) {
      failures.incrementAndGet();
      throw kind.of("the folder fails: %s", fault);
    }
  }

  private void write(Runnable write) {
    failIf(Fault.FULL, Fault.READ_ONLY, Fault.DOWN);
    write.run();
    failIf(Fault.NO_ANSWER);
  }

  @Override
  public void put(String name, byte[] content) {
    write(() -> folder.put(name, content));
  }

  @Override
  public void putIfAbsent(String name, byte[] content) {
    write(() -> folder.putIfAbsent(name, content));
  }

  @Override
  public Optional<byte[]> get(String name) {
    failIf(Fault.DOWN);
    return folder.get(name);
  }

  @Override
  public List<StoredObject> list(String name) {
    failIf(Fault.DOWN);
    return folder.list(name);
  }

  @Override
  public void delete(String name) {
    failIf(Fault.READ_ONLY, Fault.DOWN);
    folder.delete(name);
    if (fault == Fault.FULL) {
      heal();
    }
  }

  @Override
  public void close() {}

  @Override
  public String toString() {
    return folder.toString();
  }
}
