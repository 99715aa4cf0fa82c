package dev.ordinal.chaos;

import dev.ordinal.local.LocalCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Asks all replicas for {@code /ready} five times a second, as a load balancer would. */
final class Readiness implements AutoCloseable {
  private final LocalCluster cluster;
  private final HttpClient http = HttpClient.newHttpClient();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final List<String> outages = new CopyOnWriteArrayList<>();

  Readiness(LocalCluster cluster) {
    this.cluster = cluster;
    var _ = timer.scheduleWithFixedDelay(this::poll, 0, 200, TimeUnit.MILLISECONDS);
  }

  /** The first replica's answer, for each poll in which no replica was ready. */
  List<String> outages() {
    return List.copyOf(outages);
  }

  private void poll() {
    List<CompletableFuture<Optional<String>>> problems =
        cluster.replicas().stream().map(replica -> problem(replica.node())).toList();
    if (problems.stream().allMatch(problem -> problem.join().isPresent())) {
      outages.add(problems.getFirst().join().orElseThrow());
    }
  }

  private CompletableFuture<Optional<String>> problem(int node) {
    URI ready = URI.create("http://" + cluster.metricsAddress(node) + "/ready");
    return http.sendAsync(
            HttpRequest.newBuilder(ready).timeout(Duration.ofSeconds(30)).build(),
            HttpResponse.BodyHandlers.ofString())
        .thenApply(
            answer -> Optional.of(answer.body().strip()).filter(_ -> answer.statusCode() != 200))
        .exceptionally(failure -> Optional.of(failure.toString()));
  }

  @Override
  public void close() {
    timer.close();
    http.close();
  }
}
