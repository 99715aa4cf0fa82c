package dev.ordinal.backup.destination;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.ordinal.backup.catalog.BaseName;
import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.backup.destination.Destination.StoredObject;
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
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

  /** The file system of the last write. */
  private volatile @Nullable Object device;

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
      requireMounted();
      createFolderOf(draft);
      device = deviceOf(root);
      try {
        writeSynced(draft, content);
        inheritOwner(draft);
        // Any earlier, each attempt at a base on a full volume would leave an empty folder.
        createFolderOf(file);
        publication.publish(draft, file);
      } finally {
        Files.deleteIfExists(draft);
      }
      syncFolderOf(file);
    } catch (IOException e) {
      throw failure("write", name, e);
    }
  }

  /** A mount point without its volume looks like an empty folder, on the machine's own disk. */
  private void requireMounted() throws IOException {
    Object known = device;
    if (known != null && !Files.exists(root.resolve(DRAFTS)) && !known.equals(deviceOf(root))) {
      throw new IOException("its volume is gone; mount it, or restart the backup for a new volume");
    }
  }

  private static Object deviceOf(Path path) throws IOException {
    Path parent = path.toAbsolutePath().getParent();
    return parent == null || Files.exists(path)
        ? Files.getAttribute(path, "unix:dev")
        : deviceOf(parent);
  }

  /** What root saves into the backup of a service must stay readable for that service. */
  private void inheritOwner(Path made) throws IOException {
    Path drafts = root.resolve(DRAFTS).toAbsolutePath();
    UserPrincipal owner =
        Files.getOwner(made.equals(drafts) || !Files.exists(drafts) ? root : drafts);
    FileOwnerAttributeView view =
        Files.getFileAttributeView(made, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    try {
      if (!view.getOwner().equals(owner)) {
        view.setOwner(owner);
      }
    } catch (FileSystemException _) {
      // Only root can give files away. Others write here by a right that the owner has granted.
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
      if (Files.isDirectory(root)) {
        inheritOwner(folder);
      }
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
        throw Kind.DAMAGED.of(
            "%s has %,d bytes, more than any piece of a backup", addressOf(name), bytes);
      }
      return Optional.of(Files.readAllBytes(file));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException e) {
      throw isOfFileAlone(file, e)
          ? Kind.DAMAGED.of("%s cannot be read: %s", addressOf(name), Complaint.words(e))
          : failure("read", name, e);
    }
  }

  /** A bad block or a wrong owner costs one piece. Retries would never get past it. */
  private boolean isOfFileAlone(Path file, IOException failure) {
    boolean isBadBlock = failure.getClass() == IOException.class;
    boolean isDenied =
        failure instanceof AccessDeniedException && Files.isWritable(root.resolve(DRAFTS));
    return (isBadBlock || isDenied) && Files.exists(file);
  }

  @Override
  public List<StoredObject> list(String folder) {
    Listing listing = new Listing();
    try {
      requireMounted();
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
      if (Stream.of(BaseName.FOLDER, SegmentName.FOLDER)
              .map(root::resolve)
              .anyMatch(file::startsWith)
          || file.equals(root)) {
        throw failure;
      }
      // Somebody else's folder need not be readable.
      objects.add(new StoredObject(root.relativize(file).toString(), 0, Instant.EPOCH));
      return FileVisitResult.CONTINUE;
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
      if (Path.of(name).getNameCount() == DEPTH_MAX && !Files.isSymbolicLink(file.getParent())) {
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
