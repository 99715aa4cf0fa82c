package dev.ordinal.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordinal.local.Launcher;
import dev.ordinal.server.ServerMain;
import dev.ordinal.testbed.PlainJvm;
import dev.ordinal.testbed.Program;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/**
 * What is kept of a release: {@code released/NAME} among the resources. Each has its data, and the
 * last one also has its programs, their APIs and its manual.
 */
record Release(String name, Path folder) {
  static final String CRASH = "crash.zip";
  static final String BACKUP_WITH_POOLS = "pools-backup.zip";

  private static final String NODES = "nodes.tgz";

  /** Every release that was recorded, the oldest first. */
  static List<Release> all() {
    try {
      Path released =
          Path.of(Objects.requireNonNull(Release.class.getResource("/released")).toURI());
      return Files.readAllLines(released.resolve("order.txt")).stream()
          .map(name -> new Release(name, released.resolve(name)))
          .toList();
    } catch (IOException | URISyntaxException e) {
      throw new IllegalStateException("the released versions cannot be read", e);
    }
  }

  static Release last() {
    return all().getLast();
  }

  /** Every release but the last. Only long tests repeat over them, because their number grows. */
  static List<Release> older() {
    List<Release> all = all();
    return all.subList(0, all.size() - 1);
  }

  static Release named(String name) {
    return all().stream().filter(release -> release.name.equals(name)).findFirst().orElseThrow();
  }

  /** The release {@code name} and all later ones. */
  static List<Release> since(String name) {
    List<Release> all = all();
    return all.subList(all.indexOf(named(name)), all.size());
  }

  Surface surface() throws IOException {
    return Surface.parse(Files.readAllLines(folder.resolve("surface.txt")));
  }

  /** The pages of its manual, under the paths that they had in the project. */
  List<Page> manual() throws IOException {
    List<Page> pages = new ArrayList<>();
    try (ZipFile zip = new ZipFile(folder.resolve("manual.zip").toFile())) {
      for (ZipEntry page : zip.stream().filter(each -> each.getName().endsWith(".md")).toList()) {
        String text = new String(zip.getInputStream(page).readAllBytes(), UTF_8);
        pages.add(new Page(Page.PROJECT.resolve(page.getName()), text));
      }
    }
    return pages;
  }

  /** The jars of its replica, client, commands, manager and backup program. */
  List<Path> programs() throws IOException {
    try (Stream<Path> jars = Files.list(folder.resolve("programs"))) {
      return jars.sorted().toList();
    }
  }

  /** Its own classes, and the libraries of this build. */
  String classPath() throws IOException {
    List<String> path = new ArrayList<>();
    programs().forEach(jar -> path.add(jar.toString()));
    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> entry.endsWith(".jar"))
        .filter(jar -> !Path.of(jar).getFileName().toString().startsWith("ordinal-"))
        .forEach(path::add);
    return String.join(File.pathSeparator, path);
  }

  /** Starts replicas of this release. */
  Launcher launcher() throws IOException {
    return PlainJvm.launcher(classPath(), ServerMain.class);
  }

  /** The data folder that its replicas left behind. */
  void unpackData(Path target) throws IOException {
    unpack("data.zip", target);
  }

  /** What {@link PastCrash} recorded of a killed replica. */
  void unpackCrash(Path target) throws IOException {
    unpack(CRASH, target);
  }

  /** Releases before 0.7.0 had no pools. */
  boolean hasPools() {
    return Files.exists(folder.resolve(BACKUP_WITH_POOLS));
  }

  void unpackBackupWithPools(Path target) throws IOException {
    unpack(BACKUP_WITH_POOLS, target);
  }

  /** Releases before 0.3.0 made no backups. */
  boolean hasBackup() {
    return Files.exists(folder.resolve("backup.zip"));
  }

  /** What {@link PastBackup} recorded. */
  void unpackBackup(Path target) throws IOException {
    unpack("backup.zip", target);
  }

  /** Releases before 0.4.0 had no nodes. */
  boolean hasNodes() {
    return Files.exists(folder.resolve(NODES));
  }

  /** Unpacks what {@link PastNodes} recorded, with the permissions of its keys. */
  void unpackNodes(Path target) throws IOException, InterruptedException {
    Program.run(0, Program.of(target, "tar", "-xzf", folder.resolve(NODES).toString()));
  }

  private void unpack(String archive, Path target) throws IOException {
    try (InputStream file = Files.newInputStream(folder.resolve(archive));
        ZipInputStream zip = new ZipInputStream(file)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path path = target.resolve(entry.getName());
        Files.createDirectories(Objects.requireNonNull(path.getParent()));
        Files.copy(zip, path);
      }
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
