package dev.ordinal.manager.remote;

import com.google.common.base.Preconditions;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.ManagerRow;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.manager.client.ManagerAddresses;
import dev.ordinal.manager.model.EcsException;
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
              + " or the manager of 'ordinal cloud up'.")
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
    return connect(managers(AwsEnvironment.ofProcess()), cluster);
  }

  /** The same at the managers that run on the store of these addresses. */
  RemoteCluster connectByStore(List<String> addresses, String cluster) {
    Preconditions.checkArgument(managers.isEmpty(), "give --addresses or --manager, not both");
    try (OrdinalClient client = OrdinalClient.builder(addresses).name("ordinal").build()) {
      List<URI> urls = ManagerRow.urls(new DirectStore(client).current());
      if (urls.isEmpty()) {
        throw new EcsException(
            EcsException.Kind.SERVER,
            "This command needs a manager, and none runs on the store at %s. Start one.",
            String.join(",", addresses));
      }
      return connect(urls, cluster);
    }
  }

  private RemoteCluster connect(List<URI> urls, String cluster) {
    AwsEnvironment aws = AwsEnvironment.ofProcess();
    urls.forEach(RemoteCluster::requireUrl);
    ManagerAddresses all = new ManagerAddresses(urls);
    return new RemoteCluster(all.http(aws), all.urls(), aws.signer(accessKey, region), cluster);
  }

  private List<URI> managers(AwsEnvironment aws) {
    return managers.isEmpty() ? List.of(DefaultRoute.manager(aws)) : managers;
  }
}
