package dev.ordinal.node.service;

import dev.ordinal.local.HostCommand;
import dev.ordinal.local.Launcher;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Lets the unit run as a user without privileges, by a drop-in file. */
record ServiceUser(Path root) {
  private static final String NAME = "ordinal-node";

  private static final String DROP_IN =
      """
      # This server runs no tasks, so it needs no root.
      # With agent=true, 'ordinal node start' deletes this file.
      [Service]
      User=%1$s
      # Commands that root has run may have left files.
      ExecStartPre=+chown -R %1$s: %2$s
      AmbientCapabilities=CAP_NET_BIND_SERVICE
      NoNewPrivileges=true
      """
          .formatted(NAME, NodeFolder.USUAL);

  /** Creates the user. The unit stays with root if that user cannot run the program. */
  void adopt(Launcher launcher) throws IOException {
    try {
      String _ =
          HostCommand.run(
              "sh",
              "-c",
              "PATH=$PATH:/usr/sbin; getent passwd \"$0\" || useradd --system --user-group"
                  + " --home-dir \"$1\" --shell /usr/sbin/nologin \"$0\"",
              NAME,
              NodeFolder.USUAL);
      for (String program :
          List.of(launcher.words().getFirst(), System.getProperty("java.home") + "/bin/java")) {
        String _ =
            HostCommand.run(
                "setpriv",
                "--reuid",
                NAME,
                "--regid",
                NAME,
                "--clear-groups",
                "sh",
                "-c",
                "test -x \"$0\"",
                program);
      }
    } catch (IllegalStateException refused) {
      System.err.printf(
          "warning: the node runs as root, because the user %s cannot run it: %s%n",
          NAME, refused.getMessage());
      return;
    }
    Files.createDirectories(dropIn().getParent());
    Folders.replace(dropIn(), DROP_IN);
  }

  /** Gives the unit and its folder back to root. */
  void abandon(Path dir) throws IOException {
    if (Files.exists(dir)) {
      String _ = HostCommand.run("chown", "-R", "root:", dir.toString());
    }
    Files.delete(dropIn());
  }

  boolean isAdopted() {
    return Files.exists(dropIn());
  }

  private Path dropIn() {
    return root.resolve("etc/systemd/system/" + SystemdUnit.NAME + ".d/10-user.conf");
  }
}
