package dev.ordinal.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordinal.kubernetes.plan.Observation;
import dev.ordinal.kubernetes.plan.Observation.Missing;
import dev.ordinal.kubernetes.plan.Subject;
import dev.ordinal.kubernetes.plan.Subject.NodeName;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @Test
  void anApiServerThatRefusesConnectionsIsNamedWithTheCause() throws IOException {
    // This socket keeps the port, but does not listen.
    try (Socket closed = new Socket()) {
      closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      String url = "http://127.0.0.1:%d/".formatted(closed.getLocalPort());
      String message = "cannot read the API server at %s: java.net.ConnectException".formatted(url);
      try (KubernetesClient client = connect(url);
          Cluster cluster = new Cluster(client, Map.of())) {
        assertThatThrownBy(() -> cluster.read(new NodeName("n1"))).hasMessageStartingWith(message);
        cluster.follow(_ -> {});
        await()
            .atMost(PATIENCE)
            .untilAsserted(() -> assertThat(cluster.problem().orElseThrow()).startsWith(message));
      }
    }
  }

  @Test
  void aSurveyLeavesTurnsForOtherReadsAndReadsBeyondTheLimitWait() throws IOException {
    Queue<HttpExchange> unanswered = new ConcurrentLinkedQueue<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", unanswered::add);
    server.start();
    String url = "http://127.0.0.1:%d/".formatted(server.getAddress().getPort());
    try (KubernetesClient client = connect(url);
        Cluster cluster = new Cluster(client, Map.of());
        ExecutorService readers = Executors.newCachedThreadPool()) {
      NodeName node = new NodeName("n1");
      // The first read loads the client, which must not count against the timeouts of the others.
      answerUntilDone(unanswered, List.of(readers.submit(() -> cluster.read(node))));
      List<Subject> many =
          IntStream.range(0, 20).<Subject>mapToObj(i -> new NodeName("node" + i)).toList();
      Future<Map<Subject, Observation>> survey = readers.submit(() -> cluster.readAll(many));
      await().atMost(PATIENCE).until(() -> unanswered.size() == Cluster.READS_MAX / 2);

      List<Future<Observation>> reads =
          Stream.generate(() -> readers.submit(() -> cluster.read(node)))
              .limit(Cluster.READS_MAX / 2 + 2)
              .toList();

      await()
          .atMost(PATIENCE)
          .until(() -> unanswered.size() == Cluster.READS_MAX && cluster.waitingReaders() == 2);
      answerUntilDone(unanswered, reads);
      answerUntilDone(unanswered, List.of(survey));
      assertThat(reads).extracting(Future::resultNow).containsOnly(new Missing(node));
      assertThat(survey.resultNow()).containsOnlyKeys(many);
      assertThat(cluster.waitingReaders()).isZero();
    } finally {
      server.stop(0);
    }
  }

  private static void answerUntilDone(
      Queue<HttpExchange> requests, List<? extends Future<?>> reads) {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(5))
        .until(() -> {
          answerNotFound(requests);
          return reads.stream().allMatch(Future::isDone);
        });
  }

  private static void answerNotFound(Queue<HttpExchange> requests) throws IOException {
    while (!requests.isEmpty()) {
      try (HttpExchange request = requests.remove()) {
        request.sendResponseHeaders(HttpURLConnection.HTTP_NOT_FOUND, -1);
      }
    }
  }

  private static KubernetesClient connect(String url) {
    Config config = Config.empty();
    config.setMasterUrl(url);
    return Cluster.connect(config);
  }
}
