package dev.ordinal.ecscli;

import com.google.common.collect.Lists;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.manager.client.ManagerAddresses;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.logs.LogQuery;
import dev.ordinal.manager.logs.LogReader;
import dev.ordinal.manager.model.EcsException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Calls a cluster manager about one cluster, with a time limit. */
final class ClusterApi implements AutoCloseable {
  private static final int CONNECT_MILLIS = 2_000;
  private static final int DESCRIBED_MAX = 100;
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final String cluster;
  private final AwsEnvironment aws;
  private final HttpClient http;
  private final ManagerClient calls;

  /**
   * @throws EcsException if nothing listens at {@code endpoint}
   */
  ClusterApi(URI endpoint, String cluster, AwsEnvironment aws) {
    ManagerAddresses all = addresses(endpoint);
    URI live =
        all.urls().stream()
            .filter(ClusterApi::listens)
            .findFirst()
            .orElseThrow(() ->
                new EcsException(
                    EcsException.Kind.SERVER,
                    "no answer from %s; './ordinal cloud up' starts a cluster manager",
                    endpoint));
    this.cluster = cluster;
    this.aws = aws;
    this.http = all.http(aws);
    this.calls = new ManagerClient(http, List.of(live), aws.signer()).within(PATIENCE);
  }

  static boolean answers(URI endpoint) {
    return addresses(endpoint).urls().stream().anyMatch(ClusterApi::listens);
  }

  private static ManagerAddresses addresses(URI endpoint) {
    if (endpoint.getHost() == null || endpoint.getPort() < 0) {
      throw new IllegalArgumentException(
          "--endpoint-url must be like http://127.0.0.1:7500, was " + endpoint);
    }
    return new ManagerAddresses(List.of(endpoint));
  }

  private static boolean listens(URI endpoint) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(endpoint.getHost(), endpoint.getPort()), CONNECT_MILLIS);
      return true;
    } catch (IOException nobody) {
      return false;
    }
  }

  AwsEnvironment aws() {
    return aws;
  }

  String cluster() {
    return cluster;
  }

  /**
   * Calls an operation.
   *
   * @throws EcsException if the call is refused or not answered
   */
  JsonNode call(String operation, Object body) throws InterruptedException {
    try {
      return calls.call(operation, body);
    } catch (EcsException refused) {
      if (refused.kind() != EcsException.Kind.MISSING_AUTHENTICATION_TOKEN) {
        throw refused;
      }
      throw new EcsException(
          refused.kind(),
          "the manager needs an access key; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY,"
              + " or name a profile that has them with --aws-profile");
    }
  }

  /** The same, for this cluster. */
  JsonNode inCluster(String operation, Map<String, ?> asked) throws InterruptedException {
    Map<String, Object> body = new TreeMap<>(asked);
    body.put("cluster", cluster);
    return call(operation, body);
  }

  /** All results of a {@code List…} operation, over all pages. */
  List<String> list(String operation, String field, Map<String, ?> filter)
      throws InterruptedException {
    List<String> all = new ArrayList<>();
    Map<String, Object> asked = new TreeMap<>(filter);
    while (true) {
      JsonNode page = inCluster(operation, asked);
      page.path(field).forEach(arn -> all.add(arn.asString()));
      if (!page.hasNonNull("nextToken")) {
        return all;
      }
      asked.put("nextToken", page.path("nextToken").asString());
    }
  }

  /** Describes those of {@code tasks} that still exist. */
  List<JsonNode> describeTasks(List<String> tasks) throws InterruptedException {
    List<JsonNode> described = new ArrayList<>();
    for (List<String> some : Lists.partition(tasks, DESCRIBED_MAX)) {
      inCluster("DescribeTasks", Map.of("tasks", some)).path("tasks").forEach(described::add);
    }
    return described;
  }

  /**
   * The tasks with this desired status.
   *
   * @param desired {@code RUNNING} or {@code STOPPED}
   */
  List<JsonNode> tasks(String desired, Map<String, String> filter) throws InterruptedException {
    Map<String, String> asked = new TreeMap<>(filter);
    asked.put("desiredStatus", desired);
    return describeTasks(list("ListTasks", "taskArns", asked));
  }

  LogReader logs(LogQuery query) throws IOException, InterruptedException {
    return LogReader.open(calls.channels(), query);
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
