package dev.ordinal.agent.runtime;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Looks at files of this machine. A dead file server can block each of these calls for good. */
final class Folders {
  private static final Path MOUNTS = Path.of("/proc/self/mountinfo");

  /** The types of the file systems that are not on a local disk. */
  private static final Pattern REMOTE =
      Pattern.compile(
          "fuse([.].*)?|nfs4?|cifs|smb3|ceph|lustre|gpfs|beegfs|wekafs|afs|ocfs2|gfs2|9p|virtiofs");

  /** Errors that come from the path or from the agent, and not from the file system. */
  private static final Pattern HARMLESS =
      Pattern.compile("Not a directory|Too many|not permitted|No such process");

  private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");
  private static final int MOUNT_POINT = 4;

  private Folders() {}

  /** Says whether a file or folder answers. */
  static Finding read(Path path) {
    try {
      if (Files.readAttributes(path, BasicFileAttributes.class).isDirectory()) {
        boolean _ = isEmpty(path);
      }
      return Finding.of(Finding.State.READABLE);
    } catch (IOException failure) {
      return of(failure);
    }
  }

  /** The same, and says whether it is a mount. */
  static Finding examine(Path path) {
    Finding found = read(path);
    try {
      return found.is(Finding.State.READABLE)
          ? Finding.of(
              isMounted(path.toRealPath(), Files.readAllLines(MOUNTS, StandardCharsets.ISO_8859_1))
                  ? Finding.State.MOUNTED
                  : Finding.State.PLAIN)
          : found;
    } catch (IOException failure) {
      return of(failure);
    }
  }

  private static Finding of(IOException failure) {
    String why = failure instanceof FileSystemException known ? known.getReason() : null;
    return why == null || HARMLESS.matcher(why).find()
        ? Finding.of(Finding.State.UNKNOWN)
        : Finding.broken(Ascii.toLowerCase(why));
  }

  /** A folder that a program has closed to the agent has answered, and counts as filled. */
  static boolean isEmpty(Path folder) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      return !files.iterator().hasNext();
    } catch (AccessDeniedException closed) {
      return false;
    } catch (DirectoryIteratorException failure) {
      throw Objects.requireNonNull(failure.getCause());
    }
  }

  /**
   * Returns whether a path is a mount point, or lies in the mount of a file server.
   *
   * @param mounts the lines of {@code mountinfo}, with one character for each byte
   */
  static boolean isMounted(Path real, List<String> mounts) {
    String path =
        new String((real + "/").getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    int longest = 0;
    boolean isMounted = false;
    for (String line : mounts) {
      List<String> fields = Splitter.on(' ').splitToList(line);
      String point = unescaped(fields.get(MOUNT_POINT)) + "/";
      if (path.startsWith(point) && point.length() >= longest) {
        longest = point.length();
        isMounted =
            path.equals(point) || REMOTE.matcher(fields.get(fields.indexOf("-") + 1)).matches();
      }
    }
    return isMounted;
  }

  private static String unescaped(String field) {
    return ESCAPE
        .matcher(field)
        .replaceAll(code ->
            Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
  }
}
