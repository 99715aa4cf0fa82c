package dev.ordinal.manager.remote;

import com.google.common.net.HostAndPort;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.terminal.StoreOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/** Says whether a verb goes to the store or to a manager: a picocli mixin. */
final class Route extends StoreOptions implements LocalOptions {
  private static final int PROBE_MILLIS = 500;

  @Mixin private ManagerAccess manager = new ManagerAccess();

  /** Returns the managers, or nothing for the store. Options count before variables. */
  Optional<ManagerAccess> manager(boolean namesStore) {
    if (namesStore && manager.isGiven()) {
      throw new IllegalArgumentException(
          "give the options of the store or those of a manager, not both");
    }
    return Optional.of(manager)
        .filter(_ -> manager.isGiven() || (!namesStore && (isProfile() || hasOnlyEndpoint())));
  }

  /** A profile names the store too, but its user may lack the rights or the way to reach it. */
  private static boolean isProfile() {
    String store = System.getenv(AwsEnvironment.STORE);
    return store != null && store.equals(System.getenv(VARIABLE));
  }

  /** A store on the default ports needs no variable, and earlier releases have always used it. */
  private boolean hasOnlyEndpoint() {
    return System.getenv(VARIABLE) == null
        && AwsEnvironment.ofProcess()
            .endpoint()
            .filter(
                url -> url.startsWith("https:") || addresses().stream().noneMatch(Route::listens))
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
