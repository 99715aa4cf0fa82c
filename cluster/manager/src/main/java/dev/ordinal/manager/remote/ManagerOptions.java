package dev.ordinal.manager.remote;

import dev.ordinal.client.tls.HttpTls;
import dev.ordinal.manager.program.Signer;
import dev.ordinal.terminal.FromFile;
import dev.ordinal.terminal.TlsOptions;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The managers, the access key and the cluster of a verb: a picocli mixin. */
public final class ManagerOptions extends TlsOptions {
  @Option(
      names = {"--manager", "--endpoint-url"},
      split = ",",
      paramLabel = "URL",
      description =
          "Cluster managers, tried in this order. Default: AWS_ENDPOINT_URL_ECS, AWS_ENDPOINT_URL,"
              + " or that of 'ordinal cloud up'.")
  private List<URI> managers = List.of();

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "The cluster (default: ${DEFAULT-VALUE}).")
  private String cluster = "default";

  @Option(
      names = "--access-key",
      preprocessor = FromFile.class,
      paramLabel = "ID=SECRET",
      description =
          "Signs requests, if managers need that. @FILE reads it from a file. Default:"
              + " AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.")
  private Map<String, String> accessKey = Map.of();

  @Option(
      names = "--region",
      paramLabel = "NAME",
      description = "The region in signatures (default: ${DEFAULT-VALUE}).")
  private String region = "us-east-1";

  public String cluster() {
    return cluster;
  }

  /** The cluster at these managers; the caller closes it. */
  public RemoteCluster connect() {
    return new RemoteCluster(HttpTls.client(), managers(), signer(), cluster);
  }

  private List<URI> managers() {
    if (!managers.isEmpty()) {
      return managers;
    }
    return List.of(
        URI.create(
            variable("AWS_ENDPOINT_URL_ECS")
                .or(() -> variable("AWS_ENDPOINT_URL"))
                .orElseGet(() -> HttpTls.scheme() + "://127.0.0.1:7500")));
  }

  private Optional<Signer> signer() {
    if (accessKey.size() > 1) {
      throw new IllegalArgumentException("--access-key can be given once, not " + accessKey.size());
    }
    return accessKey.entrySet().stream()
        .map(key -> new Signer(key.getKey(), key.getValue(), region))
        .findFirst()
        .or(() ->
            variable("AWS_ACCESS_KEY_ID")
                .flatMap(id ->
                    variable("AWS_SECRET_ACCESS_KEY")
                        .map(secret -> new Signer(id, secret, region))));
  }

  private static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty());
  }
}
