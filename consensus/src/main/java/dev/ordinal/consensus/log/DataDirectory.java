package dev.ordinal.consensus.log;

import dev.ordinal.consensus.log.DirectoryRefused.Reason;
import dev.ordinal.consensus.quorum.Configuration;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * The data directory of one node: {@code identity} and its copy, {@code log/} with the consensus
 * log, and the state machine's files. It is formatted once and explicitly, by someone who knows
 * that the node is new. A wiped node that formatted itself would vote again without its earlier
 * promises.
 */
public final class DataDirectory {
  private static final String IDENTITY = "identity";
  private static final String COPY = "identity.copy";
  private static final String LOG = "log";

  private DataDirectory() {}

  /**
   * Formats {@code dir} for a new node whose log begins with configuration {@code first}, or {@link
   * Configuration#NONE} if it joins a cluster. The identity is written last, so an interrupted
   * format leaves the directory unformatted.
   *
   * @throws DirectoryRefused if it already holds a node
   * @throws LogFailure on an I/O error
   */
  public static void format(Path dir, Identity identity, Configuration first) {
    requireUnformatted(dir);
    try {
      create(dir);
      RocksLog.create(log(dir), first);
      String text = IdentityText.encode(identity);
      writeSynced(dir.resolve(COPY), text);
      writeSynced(dir.resolve(IDENTITY), text);
      sync(dir);
    } catch (IOException e) {
      throw new LogFailure(LogFailure.Kind.STORAGE, "cannot format " + dir + ": " + e, e);
    }
  }

  /**
   * Creates {@code dir} if it is missing, accessible to its owner only: reading its files would
   * bypass access control.
   */
  public static void create(Path dir) throws IOException {
    if (!Files.exists(dir)) {
      List<Path> changed = parentsOfMissing(dir);
      Path parent = dir.toAbsolutePath().getParent();
      if (parent != null) {
        Files.createDirectories(parent);
      }
      Files.createDirectory(dir);
      PosixFileAttributeView owned = Files.getFileAttributeView(dir, PosixFileAttributeView.class);
      if (owned != null) {
        owned.setPermissions(PosixFilePermissions.fromString("rwx------"));
      }
      for (Path each : changed) {
        sync(each);
      }
    }
  }

  /** The directories that get a new entry when {@code dir} is made. */
  private static List<Path> parentsOfMissing(Path dir) {
    List<Path> parents = new ArrayList<>();
    Path made = dir.toAbsolutePath();
    for (Path parent = made.getParent();
        parent != null && !Files.exists(made);
        parent = made.getParent()) {
      parents.add(parent);
      made = parent;
    }
    return parents;
  }

  /** Throws {@link DirectoryRefused} if {@code dir} holds a node, or parts of one. */
  public static void requireUnformatted(Path dir) {
    for (String name : List.of(IDENTITY, COPY, LOG)) {
      if (Files.exists(dir.resolve(name))) {
        throw new DirectoryRefused(
            Reason.NOT_EMPTY,
            "cannot format %s: it already holds '%s'; use an empty directory, or remove this one if"
                    .formatted(dir, name)
                + " its node is gone for good");
      }
    }
  }

  /**
   * Reads the directory's identity. One intact copy is enough.
   *
   * @throws DirectoryRefused if it is unformatted, of another version, or unreadable
   */
  public static Identity identify(Path dir) {
    String broken = "";
    Set<Integer> formats = new HashSet<>();
    for (String name : List.of(IDENTITY, COPY)) {
      String text = readOrEmpty(dir.resolve(name));
      if (!text.isEmpty()) {
        formats.add(IdentityText.formatOf(text));
      }
      if (!IdentityText.isOfPresentFormat(text)) {
        requireKnown(dir, IdentityText.formatOf(text));
      }
      try {
        return IdentityText.decode(text);
      } catch (IllegalArgumentException e) {
        broken += " " + name + ": " + e.getMessage() + ";";
      }
    }
    if (formats.isEmpty()) {
      throw new DirectoryRefused(
          Reason.UNFORMATTED,
          dir
              + " is not formatted: run 'ordinal format' once for a new node; if this node lost"
              + " its disk, run 'ordinal format --join' with its old number, and start it with"
              + " --address and --join");
    }
    if (formats.size() == 1) {
      // Corruption would not have changed both copies in the same way.
      requireKnown(dir, formats.iterator().next());
    }
    throw new DirectoryRefused(
        Reason.UNREADABLE,
        "no copy of the identity in " + dir + " is intact:" + broken + " replace this node");
  }

  private static void requireKnown(Path dir, int format) {
    if (format > 0 && format != IdentityText.FORMAT) {
      String said =
          format < IdentityText.FORMAT
              ? "%s has format %d, this program needs format %d: format the node again"
              : "%s has format %d, this program knows format %d: use the program that wrote it";
      throw new DirectoryRefused(
          Reason.OTHER_FORMAT, said.formatted(dir, format, IdentityText.FORMAT));
    }
  }

  /**
   * As {@link #identify(Path)}, for a server that knows who it is.
   *
   * @throws DirectoryRefused also if the directory belongs to another cluster or node
   */
  public static Identity identify(Path dir, UUID clusterId, int nodeId) {
    Identity identity = identify(dir);
    if (!identity.clusterId().equals(clusterId) || identity.nodeId() != nodeId) {
      throw new DirectoryRefused(
          Reason.OTHER_OWNER,
          "%s belongs to node %d of cluster %s, not to node %d of cluster %s"
              .formatted(dir, identity.nodeId(), identity.clusterId(), nodeId, clusterId));
    }
    return identity;
  }

  /**
   * Gives the node of {@code dir} a new history ID. It and the members of the old history then
   * refuse each other. If interrupted, the node has either ID, and the call can be repeated.
   */
  public static void enterHistory(Path dir, UUID historyId) {
    String text = IdentityText.encode(identify(dir).in(historyId));
    try {
      for (String name : List.of(IDENTITY, COPY)) {
        Path draft = dir.resolve(name + ".new");
        Files.deleteIfExists(draft);
        writeSynced(draft, text);
        Files.move(draft, dir.resolve(name), StandardCopyOption.ATOMIC_MOVE);
      }
      sync(dir);
    } catch (IOException e) {
      throw new LogFailure(LogFailure.Kind.STORAGE, "cannot write to " + dir + ": " + e, e);
    }
  }

  /** The log's path within a data directory. */
  public static Path log(Path dir) {
    return dir.resolve(LOG);
  }

  private static String readOrEmpty(Path file) {
    try {
      return Files.readString(file, java.nio.charset.StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException e) {
      return "";
    } catch (IOException e) {
      throw new LogFailure(LogFailure.Kind.STORAGE, "cannot read " + file + ": " + e, e);
    }
  }

  private static void writeSynced(Path file, String text) throws IOException {
    Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
    sync(file);
  }

  /** A directory is synced like a file: that makes its names durable. */
  static void sync(Path fileOrDirectory) throws IOException {
    try (FileChannel channel = FileChannel.open(fileOrDirectory)) {
      channel.force(true);
    }
  }
}
