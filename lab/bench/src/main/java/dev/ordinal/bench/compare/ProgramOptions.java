package dev.ordinal.bench.compare;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where the servers of other systems are. Each option has the name of its system. */
final class ProgramOptions {
  @Option(
      names = "--etcd",
      paramLabel = "PATH",
      description = "The program etcd, 3.5 or newer (default: the one on the PATH).")
  private @Nullable Path etcd;

  @Option(
      names = "--postgresql",
      paramLabel = "PATH",
      description =
          "The program postgres, with initdb and pg_basebackup beside it (default: the one on the"
              + " PATH).")
  private @Nullable Path postgresql;

  @Option(
      names = "--valkey",
      paramLabel = "PATH",
      description = "The program valkey-server (default: the one on the PATH).")
  private @Nullable Path valkey;

  /** The programs that were named, by their system. */
  Map<String, Path> bySystem() {
    Map<String, Path> named = new TreeMap<>();
    named.computeIfAbsent("etcd", _ -> etcd);
    named.computeIfAbsent("postgresql", _ -> postgresql);
    named.computeIfAbsent("valkey", _ -> valkey);
    return named;
  }

  List<String> problems() {
    return bySystem().entrySet().stream()
        .filter(named -> !Files.isExecutable(named.getValue()))
        .map(named ->
            "--%s must name a program, but '%s' cannot be executed"
                .formatted(named.getKey(), named.getValue()))
        .toList();
  }
}
