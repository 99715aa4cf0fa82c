package dev.ordinal.node.verb;

import dev.ordinal.node.folder.Networking;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The addresses of a server beside the one that it publishes: a picocli mixin. */
final class NetworkOptions {
  @Option(
      names = "--listen",
      paramLabel = "IP",
      description =
          "Where a server listens, if not at its address: behind NAT, or 0.0.0.0 for all.")
  private @Nullable String listen;

  @Option(
      names = "--tls-name",
      paramLabel = "HOST",
      description = "A further name or address in a server's certificate; can be repeated.")
  private List<String> tlsNames = List.of();

  /** What is not given stays as in {@code former}. */
  Networking over(Networking former, boolean followsRoute) {
    return new Networking(
        Optional.ofNullable(listen).or(former::listen),
        tlsNames.isEmpty() ? former.tlsNames() : tlsNames,
        followsRoute);
  }
}
