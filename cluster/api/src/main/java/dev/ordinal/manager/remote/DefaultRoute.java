package dev.ordinal.manager.remote;

import com.google.common.net.HostAndPort;
import dev.ordinal.client.internal.tls.HttpTls;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.terminal.StoreOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.stream.Stream;

/** Says where the environment sends a verb that has no options for its route. */
final class DefaultRoute {
  private static final int PROBE_MILLIS = 500;

  private DefaultRoute() {}

  /** Returns whether a verb that could call the store goes to a manager. */
  static boolean isManager() {
    return isProfile() || hasOnlyEndpoint();
  }

  static URI manager(AwsEnvironment aws) {
    return URI.create(aws.endpoint().orElseGet(() -> HttpTls.scheme() + "://127.0.0.1:7500"));
  }

  /** A profile names the store too, but its user may lack the rights or the way to reach it. */
  private static boolean isProfile() {
    String store = System.getenv(AwsEnvironment.STORE);
    return store != null && store.equals(System.getenv(StoreOptions.VARIABLE));
  }

  /** A store on the default ports needs no variable, so it comes before the endpoint. */
  private static boolean hasOnlyEndpoint() {
    return System.getenv(StoreOptions.VARIABLE) == null
        && AwsEnvironment.ofProcess()
            .endpoint()
            .filter(url ->
                url.startsWith("https:")
                    || Stream.of(StoreOptions.OF_UP.split(",")).noneMatch(DefaultRoute::listens))
            .isPresent();
  }

  private static boolean listens(String address) {
    HostAndPort local = HostAndPort.fromString(address);
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(local.getHost(), local.getPort()), PROBE_MILLIS);
      return true;
    } catch (IOException nobody) {
      return false;
    }
  }
}
