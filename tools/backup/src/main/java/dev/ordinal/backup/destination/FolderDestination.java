package dev.ordinal.backup.destination;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.terminal.Complaint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * A folder. Each file is written as a draft, synced, and then renamed. Only the owner can read the
 * files, because a backup contains everything in the store.
 */
public final class FolderDestination implements Destination {
  private static final FileAttribute<?> PRIVATE_FILE =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  /** The depth of {@code bases/ID/PIECE}. */
  private static final int DEPTH_MAX = 3;

  /** The root of a volume has this folder, and only root may read it. */
  private static final String LOST_AND_FOUND = "lost+found";

  private final Path root;

  public FolderDestination(Path root) {
    this.root = root;
    if (Files.exists(root) && !Files.isDirectory(root)) {
      throw Kind.INVALID.of("%s is a file, but a backup is a folder; name a folder", root);
    }
  }

  @Override
  public void put(String name, byte[] content) {
    write(name, content, (draft, file) -> Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE));
  }

  @Override
  public void putIfAbsent(String name, byte[] content) {
    write(name, content, FolderDestination::linkIfAbsent);
  }

  private static void linkIfAbsent(Path draft, Path file) throws IOException {
    try {
      Files.createLink(file, draft);
    } catch (FileAlreadyExistsException _) {
      // It stays as it is.
    } catch (FileSystemException | UnsupportedOperationException _) {
      // This file system has no hard links, so the check and the rename are two steps.
      if (!Files.exists(file)) {
        Files.move(draft, file);
      }
    }
  }

  private interface Publication {
    void publish(Path draft, Path file) throws IOException;
  }

  private void write(String name, byte[] content, Publication publication) {
    Path file = root.resolve(name).toAbsolutePath();
    Path draft = root.resolve(DRAFTS + UUID.randomUUID()).toAbsolutePath();
    try {
      createFolderOf(draft);
      createFolderOf(file);
      try {
        writeSynced(draft, content);
        publication.publish(draft, file);
      } finally {
        Files.deleteIfExists(draft);
      }
      syncFolderOf(file);
    } catch (IOException e) {
      throw failure("write", name, e);
    }
  }

  private static void writeSynced(Path file, byte[] content) throws IOException {
    try (FileChannel out = FileChannel.open(file, Set.of(CREATE_NEW, WRITE), PRIVATE_FILE)) {
      ByteBuffer bytes = ByteBuffer.wrap(content);
      while (bytes.hasRemaining()) {
        out.write(bytes);
      }
      out.force(true);
    }
  }

  /** Synchronized, so that no thread relies on a folder that another has not synced yet. */
  private synchronized void createFolderOf(Path file) throws IOException {
    Path folder = file.getParent();
    if (folder != null && !Files.isDirectory(folder)) {
      createFolderOf(folder);
      Files.createDirectories(folder);
      syncFolderOf(folder);
    }
  }

  private static void syncFolderOf(Path file) throws IOException {
    try (FileChannel folder = FileChannel.open(file.getParent(), READ)) {
      folder.force(true);
    }
  }

  @Override
  public Optional<byte[]> get(String name) {
    Path file = root.resolve(name);
    try {
      long bytes = Files.size(file);
      if (bytes > OBJECT_BYTES_MAX) {
        throw Kind.DAMAGED.of("%s has %,d bytes, more than any piece of a backup", file, bytes);
      }
      return Optional.of(Files.readAllBytes(file));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException e) {
      throw failure("read", name, e);
    }
  }

  @Override
  public List<StoredObject> list(String folder) {
    Listing listing = new Listing();
    try {
      Files.walkFileTree(
          root.resolve(folder), Set.of(FileVisitOption.FOLLOW_LINKS), DEPTH_MAX, listing);
    } catch (IOException e) {
      throw failure("list", folder, e);
    }
    listing.objects.sort(Comparator.comparing(StoredObject::name));
    return listing.objects;
  }

  private final class Listing extends SimpleFileVisitor<Path> {
    private final List<StoredObject> objects = new ArrayList<>();

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      objects.add(
          new StoredObject(
              root.relativize(file).toString(),
              attributes.size(),
              attributes.lastModifiedTime().toInstant()));
      return FileVisitResult.CONTINUE;
    }

    /** Another process may delete files meanwhile. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
      if (failure instanceof NoSuchFileException || file.endsWith(LOST_AND_FOUND)) {
        return FileVisitResult.CONTINUE;
      }
      throw failure;
    }
  }

  @Override
  public void delete(String name) {
    Path file = root.resolve(name);
    try {
      if (Files.deleteIfExists(file)) {
        // Pruning relies on the order of its deletions.
        syncFolderOf(file.toAbsolutePath());
      }
      if (Path.of(name).getNameCount() == DEPTH_MAX) {
        Files.deleteIfExists(file.getParent());
      }
    } catch (DirectoryNotEmptyException | NoSuchFileException _) {
      // The folder of a base goes with its last file, whoever deletes that.
    } catch (IOException e) {
      throw failure("delete", name, e);
    }
  }

  private BackupException failure(String action, String name, IOException cause) {
    return new BackupException(
        cause instanceof AccessDeniedException ? Kind.REFUSED : Kind.UNAVAILABLE,
        "cannot %s %s: %s".formatted(action, addressOf(name), Complaint.words(cause)),
        cause);
  }

  @Override
  public void close() {}

  @Override
  public String toString() {
    return root.toString();
  }
}
