package dev.ordinal.node.service;

import dev.ordinal.local.HostCommand;
import dev.ordinal.local.Launcher;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The unit {@code ordinal-node}, which runs the node of the default folder. */
final class SystemdUnit {
  static final String NAME = "ordinal-node.service";

  private final Path root;
  private final String systemctl;

  /**
   * @param root of the file system
   */
  SystemdUnit(Path root, String systemctl) {
    this.root = root;
    this.systemctl = systemctl;
  }

  /** Whether systemd runs, this user may manage it, and the unit is for {@code dir}. */
  boolean manages(Path dir) {
    return dir.equals(root.resolve("var/lib/ordinal-node"))
        && Files.isWritable(root.resolve("run/systemd/system"));
  }

  /** Starts the node now and at every boot. Without the package, it first installs the unit. */
  void enable(Launcher launcher) throws IOException {
    if (!Files.exists(packaged())) {
      Files.createDirectories(installed().getParent());
      Files.writeString(installed(), text(launcher));
      call("daemon-reload");
    } else if (isOfArchive()) {
      // It would hide the unit of the package.
      disable();
    }
    call("enable", "--now", NAME);
  }

  boolean runsAsRoot() {
    return !new ServiceUser(root).isAdopted();
  }

  void dropRoot(Launcher launcher) throws IOException {
    new ServiceUser(root).adopt(launcher);
    call("daemon-reload");
  }

  void regainRoot(Path dir) throws IOException {
    if (!runsAsRoot()) {
      new ServiceUser(root).abandon(dir);
      call("daemon-reload");
    }
  }

  void stop() throws IOException {
    if (Files.exists(packaged()) || Files.exists(installed())) {
      call("stop", NAME);
    }
  }

  /** Keeps the node from starting at boot, and removes the unit that {@link #enable} installed. */
  void disable() throws IOException {
    if (Files.exists(packaged()) || Files.exists(installed())) {
      call("disable", NAME);
    }
    if (isOfArchive()) {
      Files.delete(installed());
      call("daemon-reload");
    }
  }

  /** An operator's copy of the package's unit has no quotes there. */
  private boolean isOfArchive() throws IOException {
    return Files.isRegularFile(installed())
        && Files.readString(installed()).contains("\nExecStart=\"");
  }

  private Path packaged() {
    return root.resolve("usr/lib/systemd/system").resolve(NAME);
  }

  private Path installed() {
    return root.resolve("etc/systemd/system").resolve(NAME);
  }

  private static String text(Launcher launcher) throws IOException {
    String command =
        launcher.words().stream().map(SystemdUnit::quoted).collect(Collectors.joining(" "));
    try (InputStream in = Objects.requireNonNull(SystemdUnit.class.getResourceAsStream(NAME))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .replace("/usr/bin/ordinal", command);
    }
  }

  private static String quoted(String word) {
    return '"' + word.replace("\\", "\\\\").replace("\"", "\\\"").replace("%", "%%") + '"';
  }

  private void call(String... arguments) throws IOException {
    try {
      String _ =
          HostCommand.run("", Stream.concat(Stream.of(systemctl), Stream.of(arguments)).toList());
    } catch (IllegalStateException refused) {
      throw new IOException(refused.getMessage(), refused);
    }
  }
}
