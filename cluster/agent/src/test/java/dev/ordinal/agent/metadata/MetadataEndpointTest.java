package dev.ordinal.agent.metadata;

import static dev.ordinal.agent.testing.SamplePayloads.container;
import static dev.ordinal.agent.testing.SamplePayloads.task;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.runtime.ProcessRuntime;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class MetadataEndpointTest {
  private static final PayloadMessage.OfTask TASK = task("id", "{}", container("{}"));

  @TempDir private Path folder;

  @AutoClose private final HttpClient http = HttpClient.newHttpClient();

  private MetadataEndpoint endpoint() {
    return new MetadataEndpoint(
        Optional.of(folder.resolve("data/metadata")),
        new ResourceTags(new ManagerClient(http, List.of()), Optional::empty));
  }

  private Optional<URI> uri(MetadataEndpoint endpoint) throws Exception {
    try (ProcessRuntime runtime = new ProcessRuntime(folder.resolve("tasks"), Duration.ZERO)) {
      return endpoint
          .of(TASK, runtime.sandbox(TASK))
          .serve(TASK.containers().getFirst())
          .environment()
          .values()
          .stream()
          .map(URI::create)
          .findFirst();
    }
  }

  @Test
  void noUriIsGivenOutBeforeItsKeyIsSaved() throws Exception {
    Path obstacle = Files.createFile(folder.resolve("data"));
    URI first;
    try (MetadataEndpoint endpoint = endpoint()) {
      assertThat(uri(endpoint)).isEmpty();
      assertThat(uri(endpoint)).isEmpty();
      Files.delete(obstacle);
      first = uri(endpoint).orElseThrow();
    }
    try (MetadataEndpoint next = endpoint()) {
      assertThat(uri(next).orElseThrow().getPath()).isEqualTo(first.getPath());
    }
  }

  @Test
  void idleConnectionsAreBoundedAndMakeRoomForARequest() throws Exception {
    List<Socket> idle = new ArrayList<>();
    try (MetadataEndpoint endpoint = endpoint()) {
      URI uri = uri(endpoint).orElseThrow();
      while (idle.size() <= MetadataEndpoint.CONNECTIONS_MAX) {
        idle.add(new Socket(uri.getHost(), uri.getPort()));
      }
      assertThat(idle.getFirst().getInputStream().read()).as("dropped").isEqualTo(-1);
      HttpRequest request = HttpRequest.newBuilder(uri).build();
      assertThat(http.send(request, HttpResponse.BodyHandlers.ofString()).body()).contains("main");
    } finally {
      for (Socket socket : idle) {
        socket.close();
      }
    }
  }
}
