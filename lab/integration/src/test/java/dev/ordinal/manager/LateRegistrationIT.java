package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.testbed.Http;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A request may wait in a frozen manager while its retry succeeds at another. */
class LateRegistrationIT {
  @Test
  void aLateCopyDoesNotUndoADeregistration(@TempDir Path folder) throws Exception {
    try (TestManager first = TestManager.start(folder);
        Manager late = first.another()) {
      EcsClient ecs = new EcsClient(first.port());
      ecs.call("CreateCluster", "{}");
      String arn = register(first.port()).path("containerInstanceArn").asString();
      ecs.call("DeregisterContainerInstance", "{'containerInstance': '%s'}".formatted(arn));

      assertThat(register(late.port()).path("status").asString()).isEqualTo("INACTIVE");
      assertThat(ecs.call("ListContainerInstances", "{}").path("containerInstanceArns")).isEmpty();
    }
  }

  private static JsonNode register(int port) throws Exception {
    String body =
        """
        {"totalResources": [{"name": "CPU", "integerValue": 1024},
                            {"name": "MEMORY", "integerValue": 1024}]}
        """;
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port))
            .header("Content-Type", "application/x-amz-json-1.1")
            .header("X-Amz-Target", "AmazonEC2ContainerServiceV20141113.RegisterContainerInstance")
            .header("amz-sdk-invocation-id", new UUID(1, 1).toString())
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    try (Http http = new Http()) {
      return EcsClient.json(http.send(request).body()).required("containerInstance");
    }
  }
}
