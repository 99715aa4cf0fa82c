package dev.ordinal.manager.program;

import dev.ordinal.client.internal.tls.HttpTls;
import dev.ordinal.terminal.HostPortConverter;
import java.net.InetSocketAddress;
import picocli.CommandLine.ITypeConverter;

/** The address at which a server of the cluster manager listens. */
public final class ListenAddress implements ITypeConverter<InetSocketAddress> {
  @Override
  public InetSocketAddress convert(String text) {
    return new HostPortConverter().convert(text);
  }

  /**
   * Throws {@link IllegalArgumentException} if other machines can reach {@code address}.
   *
   * @param remedy how to serve them safely
   */
  public static void requireLoopback(InetSocketAddress address, String remedy) {
    if (!address.isUnresolved() && !address.getAddress().isLoopbackAddress()) {
      throw new IllegalArgumentException(
          "others can reach %s, and could run anything in the cluster; %s"
              .formatted(address.getHostString(), remedy));
    }
  }

  /** What a server says that was asked to listen at {@code address}, and has got {@code port}. */
  public static String ready(InetSocketAddress address, int port) {
    return "ready at %s://%s:%d".formatted(HttpTls.scheme(), address.getHostString(), port);
  }
}
