package dev.ordinal.console;

import dev.ordinal.local.LocalConsole;
import java.net.URI;
import java.util.List;

/** Starts the console of {@code up}, {@code cloud up} and {@code demo --watch}. */
public final class ConsoleProvider implements LocalConsole.Provider {
  @Override
  public LocalConsole start(List<String> store, int port, URI... managers) {
    return Console.local(store, port, managers);
  }
}
