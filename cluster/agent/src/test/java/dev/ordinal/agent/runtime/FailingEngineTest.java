package dev.ordinal.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.transport.DockerHttpClient.Request.Method;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordinal.agent.life.ContainerStart;
import dev.ordinal.agent.life.LifeAction;
import dev.ordinal.agent.life.LifeEvent;
import dev.ordinal.agent.life.TaskLife;
import dev.ordinal.agent.life.TaskPlans;
import dev.ordinal.agent.testing.SamplePayloads;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Images and checks, against an engine that has three images and can pull none. */
class FailingEngineTest {
  private static final String NO_SPACE = "{'message': 'write: no space left on device'}";

  private final Set<String> present = new ConcurrentSkipListSet<>(List.of("a", "b", "used"));
  @TempDir private Path folder;
  private HttpServer server;
  private Engine engine;
  private volatile boolean isFull;
  private volatile String versions = "{'MinAPIVersion': '1.12', 'ApiVersion': '1.41'}";

  @BeforeEach
  void start() throws IOException {
    Files.write(folder.resolve("images"), List.of("a a", "b b", "used used", "b@0"));
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/v1.41/containers/json", call -> answer(call, 200, "[{'ImageID': 'used'}]"));
    server.createContext(
        "/v1.41/images/json", call -> answer(call, 500, "{'message': 'a damaged image'}"));
    server.createContext(
        "/v1.41/images/create", call -> answer(call, 500, "{'message': 'denied'}"));
    server.createContext(
        "/v1.41/images/",
        call -> {
          String id = call.getRequestURI().getPath().split("/", -1)[3];
          if (isFull && call.getRequestMethod().equals("DELETE")) {
            answer(call, 500, NO_SPACE);
            return;
          }
          boolean isThere =
              call.getRequestMethod().equals("DELETE") ? present.remove(id) : present.contains(id);
          answer(call, isThere ? 200 : 404, "{'Id': '%s'}".formatted(id));
        });
    server.createContext("/version", call -> answer(call, 200, versions));
    server.start();
    engine =
        new Engine(
            new DefaultDockerClientConfig.Builder()
                .withDockerHost("tcp://127.0.0.1:" + server.getAddress().getPort())
                .build());
  }

  @AfterEach
  void stop() {
    engine.close();
    server.stop(0);
  }

  private static void answer(HttpExchange call, int status, String body) throws IOException {
    try (call) {
      call.sendResponseHeaders(status, 0);
      call.getResponseBody().write(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
  }

  private DockerImages images() {
    return new DockerImages(
        engine,
        new DockerLogins(folder.resolve("config.json"), ""),
        ImagePull.ALWAYS,
        folder.resolve("images"),
        DockerImages.SILENCE_MAX);
  }

  @Test
  void aCheckNamesTheFailure() throws Exception {
    assertThat(engine.attempt(Method.GET, "/containers/json")).isEmpty();
    assertThat(engine.attempt(Method.GET, "/images/create").orElseThrow())
        .endsWith("fails: denied");
  }

  @ParameterizedTest
  @CsvSource({"1.44, 1.52, 1.50", "1.55, 1.60, 1.55", "1.12, 1.40, 1.40"})
  void callsFollowTheVersionsOfAReplacedEngine(String oldest, String newest, String chosen)
      throws Exception {
    server.createContext("/v1.41/info", call -> answer(call, 400, "{'message': 'unsupported'}"));
    assertThat(engine.attempt(Method.GET, "/info").orElseThrow()).endsWith("unsupported");
    versions = "{'MinAPIVersion': '%s', 'ApiVersion': '%s'}".formatted(oldest, newest);
    server.createContext("/v" + chosen + "/info", call -> answer(call, 200, "{}"));
    assertThat(engine.attempt(Method.GET, "/info")).isEmpty();
  }

  @Test
  void aCachedImageShowsInTheReport() throws Exception {
    PayloadMessage.OfTask task =
        SamplePayloads.task("id", "{}", SamplePayloads.container("{'image': 'a'}"));
    TaskLife life = new TaskLife(TaskPlans.of(task));
    life.observe(
        new LifeEvent.Warned(
            "main", images().provide("id", task.containers().getFirst()).orElseThrow()));
    life.observe(
        new LifeEvent.Started(
            "main", new ContainerStart(0, List.of(), Container.Observed.NOTHING)));
    assertThat(
            ((LifeAction.Report) life.decide(0).getLast())
                .report()
                .containers()
                .getFirst()
                .reason())
        .isEqualTo("CachedImageWarning: the pull failed: denied");
  }

  @Test
  void aShortDiskCostsTheLongestUnusedImagesAndNoMore() throws Exception {
    images()
        .reclaim(() -> new DiskSpace(folder, (12L - present.size()) << 30, 100L << 30).isShort());
    assertThat(present).containsExactly("a", "used");
    images().reclaim(() -> true);
    assertThat(present).containsExactly("used");
  }

  @Test
  void theNextAgentKnowsSinceWhenAnImageIsUnused() throws Exception {
    images().sweep(Instant.EPOCH);
    images().sweep(Instant.EPOCH.plus(PulledImages.UNUSED_MAX));
    assertThat(present).containsExactly("used");
  }

  @Test
  void anImageThatAFullDiskKeepsIsRemovedLater() throws Exception {
    isFull = true;
    images().reclaim(() -> true);
    isFull = false;
    images().reclaim(() -> true);

    assertThat(present).containsExactly("used");
  }

  @Test
  void aPullThatLacksSpaceRemovesUnusedImagesAndTriesAgain() throws Exception {
    server.removeContext("/v1.41/images/create");
    server.createContext(
        "/v1.41/images/create", call -> answer(call, present.contains("a") ? 500 : 200, NO_SPACE));

    assertThat(images().provide("task", running("new"))).isEmpty();
    assertThat(present).containsExactly("used");
  }

  @Test
  void anImageWithoutADigestRunsAlthoughItsDeploymentHasOne() throws Exception {
    Optional<String> digest = Optional.of("sha256:1");

    assertThat(images().provide("task", running("a"), digest, CachedImages.REFUSED).orElseThrow())
        .contains("digest cannot be pulled");
    assertThat(images().choose("a", digest)).isEqualTo("a");
    present.add("a@sha256:1");
    assertThat(images().choose("a:tag", digest)).isEqualTo("a@sha256:1");
  }

  private static PayloadMessage.OfContainer running(String image) {
    return SamplePayloads.task(
            "id", "{}", SamplePayloads.container("{'image': '%s'}".formatted(image)))
        .containers()
        .getFirst();
  }
}
