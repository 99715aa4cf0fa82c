package dev.ordinal.bench.faults;

import dev.ordinal.bench.system.SystemFailure;
import dev.ordinal.local.EndedOnce;
import dev.ordinal.local.HostCommand;
import dev.ordinal.local.Launcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A network namespace for the whole benchmark, so that it never touches the machine's network. */
final class PrivateNetwork {
  /** Names the namespace that the benchmark was started in. */
  private static final String OUTSIDE = "ORDINAL_BENCH_OUTSIDE";

  private static final List<String> UNSHARE = List.of("unshare", "--map-root-user", "--net");

  private PrivateNetwork() {}

  static boolean isEntered() throws IOException {
    String outside = System.getenv(OUTSIDE);
    return outside != null && outside.startsWith("net:") && !outside.equals(current());
  }

  /** Runs {@code bench} again in a new namespace, and returns its exit code. */
  static int runInside(List<String> arguments) throws IOException, InterruptedException {
    requireNamespaces();
    List<String> command = new ArrayList<>(UNSHARE);
    command.addAll(Launcher.ofThisProgram().command(List.of("bench")));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().put(OUTSIDE, current());
    Process inside = builder.start();
    try (var _ = EndedOnce.by(inside::destroy)) {
      return inside.waitFor();
    }
  }

  private static void requireNamespaces() {
    try {
      String _ = HostCommand.run("", Stream.concat(UNSHARE.stream(), Stream.of("true")).toList());
    } catch (IllegalStateException | UncheckedIOException e) {
      throw new SystemFailure(
          "this benchmark needs Linux, and root or user namespaces: " + e.getMessage());
    }
  }

  private static String current() throws IOException {
    return Files.readSymbolicLink(Path.of("/proc/self/ns/net")).toString();
  }
}
