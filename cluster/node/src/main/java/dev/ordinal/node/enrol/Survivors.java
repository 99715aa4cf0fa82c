package dev.ordinal.node.enrol;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.backup.LogEnd;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.Port;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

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
              + " each, which loses nothing. If their data is lost, add --force, at first"
              + " without --accept-loss: that compares this server with the backup",
          String.join(", ", up));
    }
  }

  /** The ends of the servers whose nodes run, by address. It warns of stopped nodes. */
  Map<String, Optional<LogEnd>> running(
      List<Endpoints> servers, Endpoints own, Consumer<String> notes) throws InterruptedException {
    Map<String, Optional<LogEnd>> ends = new LinkedHashMap<>();
    try (JoinClient client = new JoinClient(folder)) {
      for (Endpoints each : servers.stream().filter(Survivors::isUp).toList()) {
        if (client.history(each).isPresent()) {
          ends.put(each.address(Port.JOIN), client.logEnd(each));
        } else if (!each.equals(own)) {
          notes.accept(
              ("warning: %s is up, but no server of this cluster answers there; if it has its"
                      + " data, 'ordinal node recover' there prints its end")
                  .formatted(each.host()));
        }
      }
    }
    return ends;
  }

  /** A machine that refuses the connection is up. */
  private static boolean isUp(Endpoints server) {
    try (Socket probe = new Socket()) {
      probe.connect(new InetSocketAddress(server.host(), server.port(Port.JOIN)), PATIENCE_MILLIS);
      return true;
    } catch (IOException failure) {
      return failure instanceof ConnectException;
    }
  }
}
