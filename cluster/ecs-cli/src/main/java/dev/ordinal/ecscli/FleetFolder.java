package dev.ordinal.ecscli;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * The folder through which commands control the process that runs a cluster's container instances.
 * Commands write the desired state, and the process follows it. It holds a lock while it runs.
 */
record FleetFolder(Path folder) {

  /**
   * The desired state.
   *
   * @param size the number of container instances; 0: the process ends too
   * @param instanceType the type that new instances report
   */
  record Wanted(String cluster, String endpoint, int size, String instanceType) {}

  Optional<Wanted> wanted() throws IOException {
    Path file = folder.resolve("wanted.json");
    return Files.exists(file)
        ? Optional.of(JsonMapper.shared().readValue(Files.readString(file), Wanted.class))
        : Optional.empty();
  }

  void want(Wanted wanted) throws IOException {
    Files.createDirectories(folder);
    Path draft = folder.resolve("wanted.draft");
    Files.writeString(draft, JsonMapper.shared().writeValueAsString(wanted) + "\n");
    Files.move(draft, folder.resolve("wanted.json"), StandardCopyOption.ATOMIC_MOVE);
  }

  /** The output of the process. */
  Path output() {
    return folder.resolve("output");
  }

  /** The folder for the tasks of instance {@code index}, from 1. */
  Path instance(int index) {
    return folder.resolve("instance-" + index);
  }

  /** The file with the instance's ARN, while it is registered. */
  Path identity(int index) {
    return instance(index).resolve("instance");
  }

  /** The ARNs of the instances that are registered. */
  List<String> registered() throws IOException {
    List<String> arns = new ArrayList<>();
    try {
      while (true) {
        arns.add(Files.readString(identity(arns.size() + 1)).strip());
      }
    } catch (NoSuchFileException _) {
      // Asking first whether it exists would not do: the process may delete it at any time.
      return arns;
    }
  }

  /** Takes the lock to run the instances; empty if another process has it. */
  Optional<FileLock> tryLock() throws IOException {
    FileChannel channel =
        FileChannel.open(
            folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    Optional<FileLock> lock = Optional.ofNullable(channel.tryLock());
    if (lock.isEmpty()) {
      channel.close();
    }
    return lock;
  }

  /** Whether a process runs the instances. */
  boolean isRun() throws IOException {
    Optional<FileLock> free = tryLock();
    if (free.isPresent()) {
      free.get().acquiredBy().close();
    }
    return free.isEmpty();
  }
}
