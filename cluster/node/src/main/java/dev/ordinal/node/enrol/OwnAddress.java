package dev.ordinal.node.enrol;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.Networking;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Port;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.List;

/** Finds and checks the addresses of this machine. */
public final class OwnAddress {
  private OwnAddress() {}

  /** Connecting a datagram socket chooses the route, and sends nothing. */
  public static String towards(Endpoints server) throws IOException {
    try (DatagramSocket probe = new DatagramSocket()) {
      probe.connect(new InetSocketAddress(server.host(), server.port(Port.JOIN)));
      return InetAddresses.toAddrString(probe.getLocalAddress());
    } catch (IOException e) {
      throw new IOException(
          "there is no route to %s: %s; check the address".formatted(server.host(), e.getMessage()),
          e);
    }
  }

  /** The host that this machine publishes now. */
  static String published(NodeSettings settings, List<Endpoints> servers) throws IOException {
    String host = settings.endpoints().host();
    boolean isLost =
        settings.networking().followsRoute()
            && NetworkInterface.getByInetAddress(InetAddress.getByName(host)) == null;
    return isLost ? towards(servers.getFirst()) : host;
  }

  /** Debian maps a machine's own name to 127.0.1.1, where no other machine reaches it. */
  static void refuseHiddenLoopback(String host) {
    try {
      InetAddress address = InetAddress.getByName(host);
      if (address.isLoopbackAddress()
          && !InetAddresses.isInetAddress(host)
          && !host.equals("localhost")) {
        throw EcsException.client(
            "%s resolves to the loopback address %s here; correct /etc/hosts,"
                + " or give an IP address",
            host, address.getHostAddress());
      }
    } catch (UnknownHostException notYet) {
      // The node waits until the name resolves.
    }
  }

  static void requireFreePorts(Endpoints own, Networking networking) {
    for (Port port : Port.values()) {
      requireBindable(
          networking.listener(own, port), ", or another --port %s=NUMBER".formatted(port));
    }
  }

  static void requireBindable(HostAndPort address, String furtherAdvice) {
    try (ServerSocket probe = new ServerSocket()) {
      probe.bind(new InetSocketAddress(address.getHost(), address.getPortOrDefault(0)));
    } catch (IOException e) {
      throw EcsException.client(
          "cannot listen at %s: %s; give an address of this machine, with --listen behind NAT%s",
          address, e.getMessage(), furtherAdvice);
    }
  }
}
