package dev.ordinal.manager.remote;

import dev.ordinal.client.tls.HttpTls;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.terminal.FromFile;
import java.net.URI;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The managers and the access key of a verb: a picocli mixin. */
final class ManagerAccess {
  @Option(
      names = {"--manager", "--endpoint-url"},
      split = ",",
      paramLabel = "URL",
      description =
          "Cluster managers, tried in this order. Default: AWS_ENDPOINT_URL_ECS, AWS_ENDPOINT_URL,"
              + " or that of 'ordinal cloud up'.")
  private List<URI> managers = List.of();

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

  boolean isGiven() {
    return !managers.isEmpty() || !accessKey.isEmpty();
  }

  /** The cluster at these managers; the caller closes it. */
  RemoteCluster connect(String cluster) {
    AwsEnvironment aws = AwsEnvironment.ofProcess();
    List<URI> urls = managers(aws);
    return new RemoteCluster(aws.http(urls), urls, aws.signer(accessKey, region), cluster);
  }

  private List<URI> managers(AwsEnvironment aws) {
    if (!managers.isEmpty()) {
      return managers;
    }
    return List.of(
        URI.create(aws.endpoint().orElseGet(() -> HttpTls.scheme() + "://127.0.0.1:7500")));
  }
}
