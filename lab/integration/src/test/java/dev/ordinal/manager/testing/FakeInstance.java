package dev.ordinal.manager.testing;

import dev.ordinal.testbed.Http;
import java.net.URI;
import java.net.http.WebSocket;
import org.awaitility.Awaitility;

/** A connected container instance that runs nothing: the test sends its agent's reports. */
public final class FakeInstance implements AutoCloseable {
  private final Http http = new Http();
  private final String arn;

  /**
   * Registers and connects it, as Amazon's agent does.
   *
   * @param known the ARN of an instance that is registered already; empty: none
   */
  public FakeInstance(int port, String cluster, String known) {
    EcsClient ecs = new EcsClient(port);
    this.arn =
        ecs.call(
                "RegisterContainerInstance",
                """
                {'cluster': '%s', 'containerInstanceArn': '%s',
                 'totalResources': [{'name': 'CPU', 'integerValue': 4096},
                                    {'name': 'MEMORY', 'integerValue': 4096}],
                 'attributes': [{'name': 'ecs.availability-zone', 'value': 'rack-1'},
                                {'name': 'ecs.cpu-architecture', 'value': 'x86_64'},
                                {'name': 'ecs.capability.container-health-check'},
                                {'name': 'com.amazonaws.ecs.capability.docker-remote-api.1.24'}],
                 'tags': [{'key': 'rack', 'value': '1'}]}
                """
                    .formatted(cluster, known))
            .at("/containerInstance/containerInstanceArn")
            .asString();
    String query =
        "clusterArn=%s&containerInstanceArn=%s&agentVersion=1.105.1".formatted(cluster, arn);
    WebSocket _ =
        http.client()
            .newWebSocketBuilder()
            .buildAsync(
                URI.create("ws://127.0.0.1:%d/acs/ws?%s".formatted(port, query)),
                new WebSocket.Listener() {})
            .join();
    String described = "{'cluster': '%s', 'containerInstances': ['%s']}".formatted(cluster, arn);
    Awaitility.await()
        .until(() ->
            ecs.call("DescribeContainerInstances", described)
                .at("/containerInstances/0/agentConnected")
                .asBoolean());
  }

  public String arn() {
    return arn;
  }

  @Override
  public void close() {
    http.close();
  }
}
