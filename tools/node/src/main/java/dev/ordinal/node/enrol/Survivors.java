package dev.ordinal.node.enrol;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.Port;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;

/** Tells servers that are only stopped from those that are lost. */
public record Survivors(NodeFolder folder) {
  private static final int PATIENCE_MILLIS = 3_000;

  /** Throws if the machines that are up may have a majority, once their nodes run. */
  public void requireMinority() {
    List<Endpoints> servers = folder.servers();
    Endpoints own = folder.settings().endpoints();
    List<String> up =
        servers.stream()
            .filter(each -> !each.equals(own) && isUp(each))
            .map(Endpoints::host)
            .toList();
    if (!up.isEmpty() && up.size() + 1 >= Voters.smallestMajority(servers.size())) {
      throw EcsException.client(
          "this machine and %s are up, and may be a majority. Run 'ordinal node start' on"
              + " each, which loses nothing. If their data is lost, add --force",
          String.join(", ", up));
    }
  }

  /** A machine that refuses the connection is up. */
  static boolean isUp(Endpoints server) {
    try (Socket probe = new Socket()) {
      probe.connect(new InetSocketAddress(server.host(), server.port(Port.JOIN)), PATIENCE_MILLIS);
      return true;
    } catch (IOException failure) {
      return failure instanceof ConnectException;
    }
  }
}
