package dev.ordinal.local;

import java.util.List;
import java.util.ServiceLoader;

/** A running web console. It is loaded as a service, so a local store can be built without it. */
public interface LocalConsole extends AutoCloseable {
  /** The default port. */
  int PORT = 7400;

  /** Returns the address of the first page. */
  String url();

  @Override
  void close();

  /**
   * Starts a console on loopback without a login.
   *
   * @param port it takes any free one if this is 0 or in use
   */
  static LocalConsole start(List<String> store, int port) {
    return ServiceLoader.load(Provider.class)
        .findFirst()
        .orElseThrow(() ->
            new IllegalStateException(
                "ordinal-console is not on the class path; run './ordinal build'"))
        .start(store, port);
  }

  /** The service that the console module provides. */
  interface Provider {
    /** Implements {@link LocalConsole#start}. */
    LocalConsole start(List<String> store, int port);
  }
}
