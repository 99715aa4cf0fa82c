package dev.ordinal.console;

import dev.ordinal.local.LocalConsole;
import java.util.List;

/** Starts the console of {@code up} and {@code demo --watch}. */
public final class ConsoleProvider implements LocalConsole.Provider {
  @Override
  public LocalConsole start(List<String> store, int port) {
    return Console.local(store, port);
  }
}
