package dev.ordinal.server.files;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** File system helpers. */
public final class Folders {
  private static final Logger LOG = LoggerFactory.getLogger(Folders.class);

  private Folders() {}

  /** The regular files in {@code dir}, by name. */
  public static List<Path> files(Path dir) throws IOException {
    try (Stream<Path> files = Files.list(dir)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  /**
   * Parses {@code file}; empty if it is missing. If {@code parse} throws {@link
   * IllegalArgumentException}, the file counts as missing, so safety must not depend on it.
   */
  public static <T> Optional<T> read(Path file, Function<String, T> parse) {
    try {
      return Optional.of(parse.apply(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
    } catch (NoSuchFileException none) {
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      LOG.warn("ignoring the corrupt file {}: {}", file, e.getMessage());
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }

  /** The same for a polled file that is seldom there. It spares the cost of an exception. */
  public static <T> Optional<T> poll(Path file, Function<String, T> parse) {
    return file.toFile().exists() ? read(file, parse) : Optional.empty();
  }

  /** Streams the file, so its size does not matter. */
  public static ByteString sha256(Path file) throws IOException {
    return ByteString.copyFrom(MoreFiles.asByteSource(file).hash(Hashing.sha256()).asBytes());
  }

  /** Nothing happens if there is no {@code dir}. */
  public static void delete(Path dir) throws IOException {
    if (Files.exists(dir)) {
      MoreFiles.deleteRecursively(dir, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  /** Replaces the content of {@code file} atomically. It is durable when this returns. */
  public static void replace(Path file, String text) {
    try {
      replace(file, text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }

  public static void replace(Path file, byte[] content) throws IOException {
    replace(file, content, file.resolveSibling(file.getFileName() + ".new"));
  }

  private static void replace(Path file, byte[] content, Path draft) throws IOException {
    Files.write(draft, content);
    sync(draft);
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    sync(file.resolveSibling("."));
  }

  /** As {@link #replace(Path, String)}, for a file that only its owner may read. */
  public static void replaceSecret(Path file, String text) throws IOException {
    Path draft = Files.createTempFile(file.toAbsolutePath().getParent(), "new-", "");
    try {
      keepOwner(file, draft);
      replace(file, text.getBytes(StandardCharsets.UTF_8), draft);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /** A file that root renews must stay readable for its service. */
  private static void keepOwner(Path file, Path draft) throws IOException {
    try {
      Files.getFileAttributeView(draft, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS)
          .setOwner(Files.getOwner(file));
    } catch (FileSystemException _) {
      // The file is new, or this user cannot give files away.
    }
  }

  /** A directory is synced like a file: that makes its names durable. */
  public static void sync(Path fileOrDirectory) throws IOException {
    try (FileChannel channel = FileChannel.open(fileOrDirectory)) {
      channel.force(true);
    }
  }
}
