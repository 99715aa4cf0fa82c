package dev.ordinal.chaos.cluster;

import dev.ordinal.server.ServerMain;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * The verbs {@code format} and {@code server}, with a replica whose disk fails as set by {@link
 * Machine#hurt}.
 */
public final class FaultyServer {
  private static final String DISK = "--dir";

  private FaultyServer() {}

  /** As {@link ServerMain}; {@code --dir} and its value are two arguments. */
  public static void main(String[] arguments) {
    int disk = List.of(arguments).indexOf(DISK) + 1;
    FaultNote note = FaultNote.beside(Path.of(arguments[disk]));
    System.setErr(
        new PrintStream(new FaultyOutput(System.err, note), true, StandardCharsets.UTF_8));
    ServerMain.main(new FaultyStores(note), arguments);
  }
}
