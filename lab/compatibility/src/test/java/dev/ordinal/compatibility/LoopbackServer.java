package dev.ordinal.compatibility;

import dev.ordinal.local.Ports;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.Port;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster of one server from the built archive, in {@code folder} and on free loopback ports. */
record LoopbackServer(Path folder) {
  NodeFolder start(String... options) throws Exception {
    Ordinal.linkInto(folder);
    Iterator<Integer> free = Ports.free(Port.values().length).iterator();
    String ports =
        Stream.of(Port.values())
            .filter(port -> port != Port.DNS)
            .map(port ->
                " --port %s=%d".formatted(port.name().toLowerCase(Locale.ROOT), free.next()))
            .collect(Collectors.joining());
    // A reservation occupies the UDP port, which DNS needs.
    try (ServerSocket any = new ServerSocket(0)) {
      ports += " --port dns=" + any.getLocalPort();
    }
    run(
        "./ordinal node init --address 127.0.0.1 --name server --timeout 5m "
            + String.join(" ", options)
            + ports);
    return new NodeFolder(folder.resolve("node"));
  }

  void stop() throws Exception {
    run("./ordinal node stop");
  }

  /** Runs a script in a shell with the admin's profile, and returns its output. */
  String run(String script) throws Exception {
    String profile =
        "export ORDINAL_NODE_DIR=$PWD/node; [ ! -e node/admin/env ] || . node/admin/env; ";
    return Program.run(0, Program.of(folder, "bash", "-ec", profile + script)).strip();
  }
}
