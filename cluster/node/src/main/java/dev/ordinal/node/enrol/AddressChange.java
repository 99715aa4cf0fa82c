package dev.ordinal.node.enrol;

import com.google.common.net.HostAndPort;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.PrivateFiles;
import dev.ordinal.node.folder.Role;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Gives the folder of a stopped node other addresses. The node tells the cluster at its start. */
public record AddressChange(NodeFolder folder, NodeSettings next) {
  /** Refuses addresses that cannot work. The node may still run. */
  public AddressChange {
    OwnAddress.refuseHiddenLoopback(next.endpoints().host());
    if (next.role() == Role.SERVER) {
      OwnAddress.requireBindable(HostAndPort.fromHost(next.socket(Port.JOIN).getHostString()), "");
    }
  }

  /** The settings go last, so a change that was cut off can be repeated. */
  public void apply() {
    NodeSettings former = folder.settings();
    if (next.role() == Role.SERVER) {
      rewriteReplica(former);
      folder.saveServers(
          folder.servers().stream()
              .map(each -> each.equals(former.endpoints()) ? next.endpoints() : each)
              .toList());
      ServerCredentials credentials = new ServerCredentials(folder, next);
      credentials.renew(Instant.now());
      credentials.writeAdminProfile();
    }
    folder.save(next);
  }

  /** A listening address that the operator has chosen stays. */
  private void rewriteReplica(NodeSettings former) {
    List<String> lines =
        new ArrayList<>(PrivateFiles.read(folder.replicaConfig()).lines().toList());
    lines.removeIf(line -> sets(line, "address"));
    ofReplica(former)
        .forEach((key, value) -> lines.removeIf(line -> line.strip().equals(key + "=" + value)));
    ofReplica(next)
        .forEach((key, value) -> {
          if (lines.stream().noneMatch(line -> sets(line, key))) {
            lines.add(key + "=" + value);
          }
        });
    PrivateFiles.write(folder.replicaConfig(), String.join("\n", lines) + "\n");
  }

  private static boolean sets(String line, String key) {
    return line.strip().matches(key + "[\\s=:].*");
  }

  /** The settings of a server's replica that hold addresses. */
  static Map<String, String> ofReplica(NodeSettings server) {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("address", server.endpoints().replicaAddress());
    for (Port port : List.of(Port.PEERS, Port.CLIENTS, Port.METRICS)) {
      if (port == Port.METRICS || server.networking().listen().isPresent()) {
        settings.put(
            "listen-" + port, server.networking().listener(server.endpoints(), port).toString());
      }
    }
    return settings;
  }
}
