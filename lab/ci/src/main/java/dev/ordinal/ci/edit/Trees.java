package dev.ordinal.ci.edit;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Lists, compares and copies the files in folders and jars. */
final class Trees {
  private Trees() {}

  /** Returns the files below {@code root}, relative to it. A missing folder has none. */
  static List<String> files(Path root) throws IOException {
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    try (Stream<Path> files =
        Files.find(root, Integer.MAX_VALUE, (_, file) -> file.isRegularFile())) {
      return files.map(file -> root.relativize(file).toString()).toList();
    }
  }

  /** Returns whether {@code product} is missing, or older than {@code source}. */
  static boolean isNewer(Path source, Path product) {
    return source.toFile().lastModified() > product.toFile().lastModified();
  }

  static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(Objects.requireNonNull(to.getParent()));
    Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
  }

  /**
   * Puts the newer files of a folder into its jar, and takes deleted classes out.
   *
   * @param partial whether the jar has only some packages, and gets no others
   */
  static void updateJar(Path jar, Path classes, boolean partial, boolean anyDeleted)
      throws IOException {
    List<String> newer =
        files(classes).stream().filter(file -> isNewer(classes.resolve(file), jar)).toList();
    if (!Files.exists(jar) || (newer.isEmpty() && !anyDeleted)) {
      return;
    }
    try (FileSystem zip = FileSystems.newFileSystem(jar)) {
      Path top = zip.getPath("/");
      Set<String> packages = new HashSet<>();
      for (String file : files(top)) {
        packages.add(folderOf(file));
        if (file.endsWith(".class") && !Files.exists(classes.resolve(file))) {
          Files.delete(top.resolve(file));
        }
      }
      for (String file : newer) {
        if (!partial || packages.contains(folderOf(file))) {
          copy(classes.resolve(file), top.resolve(file));
        }
      }
    }
  }

  private static String folderOf(String file) {
    return file.substring(0, file.lastIndexOf('/') + 1);
  }

  static void deleteFiles(Path root) throws IOException {
    for (String file : files(root)) {
      Files.delete(root.resolve(file));
    }
  }
}
