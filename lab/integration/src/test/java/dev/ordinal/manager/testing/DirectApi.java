package dev.ordinal.manager.testing;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.EcsApi;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Presence;
import dev.ordinal.manager.model.Realm;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The operations of one manager, called without HTTP. The test plays the agents. */
public final class DirectApi implements AutoCloseable {
  private static final long INSTANCES_MAX = 100_000;

  private final OrdinalClient client;
  private final ClusterStore store;
  private final Presence presence;
  private final EcsApi api;

  public DirectApi(List<String> storeAddresses) {
    this.client = OrdinalClient.connect(storeAddresses);
    this.store = new ClusterStore(client);
    this.presence = new Presence(client);
    Realm realm = new Realm("us-east-1", "012345678910");
    this.api = new EcsApi(new ApiContext(store, realm, InstantSource.system(), INSTANCES_MAX));
  }

  public OrdinalClient client() {
    return client;
  }

  public ClusterStore store() {
    return store;
  }

  public Presence presence() {
    return presence;
  }

  /** Calls an operation; single quotes in {@code body} stand for double ones. */
  public JsonNode call(String operation, String body) {
    return JsonMapper.shared().readTree(text(operation, body));
  }

  /** The same without parsing the answer. */
  public String text(String operation, String body) {
    ApiRequest request = new ApiRequest(UUID.randomUUID().toString(), "http://127.0.0.1", 0);
    return api.answer(operation, body.replace('\'', '"'), request);
  }

  /** Registers a connected instance with this much of both resources, and returns its ID. */
  public String addInstance(String cluster, String zone, int size) {
    String body =
        """
        {'cluster': '%s', 'attributes': [{'name': 'ecs.availability-zone', 'value': '%s'}],
         'totalResources': [{'name': 'CPU', 'integerValue': %d},
                            {'name': 'MEMORY', 'integerValue': %d}]}
        """
            .formatted(cluster, zone, size, size);
    String id =
        id(call("RegisterContainerInstance", body).at("/containerInstance/containerInstanceArn"));
    presence.connected(cluster, id, "test");
    return id;
  }

  /** Registers a definition whose tasks take this much of both resources. */
  public void define(String family, int size) {
    call(
        "RegisterTaskDefinition",
        """
        {'family': '%s', 'containerDefinitions': [
          {'name': 'app', 'image': 'any', 'cpu': %d, 'memory': %d}]}
        """
            .formatted(family, size, size));
  }

  /** Calls RunTask with further {@code fields}, and returns the IDs of the tasks. */
  public List<String> run(String cluster, String fields) {
    return call("RunTask", "{'cluster': '%s', %s}".formatted(cluster, fields))
        .path("tasks")
        .valueStream()
        .map(task -> id(task.path("taskArn")))
        .toList();
  }

  /** Reports a task's status, as its agent does. */
  public void report(String cluster, String task, String status) {
    text(
        "SubmitTaskStateChange",
        "{'cluster': '" + cluster + "', 'task': '" + task + "', 'status': '" + status + "'}");
  }

  /** Keeps the local copy from following the store, until the result is completed. */
  public CompletableFuture<Void> freezeMirror() {
    var _ = store.current();
    CompletableFuture<Void> frozen = new CompletableFuture<>();
    CompletableFuture<Void> thawed = new CompletableFuture<>();
    store.listen(() -> {
      frozen.complete(null);
      thawed.join();
    });
    frozen.join();
    return thawed;
  }

  /** The last part of an ARN. */
  public static String id(JsonNode arn) {
    return arn.asString().substring(arn.asString().lastIndexOf('/') + 1);
  }

  @Override
  public void close() {
    presence.close();
    store.close();
    client.close();
  }
}
