package dev.ordinal.manager.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.http.HttpListener;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.program.Signer;
import dev.ordinal.manager.stream.LineStream;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.testbed.Http;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Who is let in, and what is told at the doors beside the API, over a real store. */
class DoorsIT {
  private static final Signer KNOWN = new Signer("AKIDEXAMPLE", "right", "us-east-1");
  private static final Signer LIAR = new Signer("AKIDEXAMPLE", "wrong", "us-east-1");

  @TempDir private static Path folder;
  private static TestManager open;
  private static Manager guarded;
  private static EcsClient ecs;
  private static String instance;
  private static Http http;

  @BeforeAll
  static void start() {
    open = TestManager.start(folder);
    guarded = open.another(Map.of(KNOWN.accessKey(), KNOWN.secret()));
    http = new Http();
    ecs = new EcsClient(open.port());
    ecs.call("CreateCluster", "{}");
    instance = register();
  }

  private static String register() {
    return ecs.call(
            "RegisterContainerInstance",
            "{'totalResources': [{'name': 'CPU', 'integerValue': 1024}]}")
        .path("containerInstance")
        .path("containerInstanceArn")
        .asString();
  }

  @AfterAll
  static void stop() {
    http.close();
    guarded.close();
    open.close();
  }

  private static HttpResponse<Stream<String>> get(URI uri, Signer signer) throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(uri);
    signer.sign(uri, request::header);
    return http.stream(request.build());
  }

  @Test
  void eventsAreToldToThoseWhoSign() throws Exception {
    URI uri = URI.create("http://127.0.0.1:%d/events?after=0".formatted(guarded.port()));
    try (Stream<String> refusal = get(uri, LIAR).body()) {
      assertThat(refusal).singleElement().asString().contains("signature");
    }
    try (Stream<String> events = get(uri, KNOWN).body()) {
      assertThat(EcsClient.json(events.findFirst().orElseThrow()).path("resources").path(0))
          .hasToString("\"" + instance + "\"");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"after=%zz", "after=18446744073709551615", "after=-1", "format=xml"})
  void whatIsNotUnderstoodIsRefusedAndTheConnectionEnds(String query) throws IOException {
    String request = "GET /events?" + query + " HTTP/1.1\r\nHost: here\r\n\r\n";
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), open.port())) {
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
          .startsWith("HTTP/1.1 400");
    }
  }

  /** It has sent more than this side reads before it looks for an answer. */
  @Test
  void whoSendsTooMuchReadsWhyAllTheSame() throws IOException {
    byte[] body = new byte[32 << 20];
    String head = "POST / HTTP/1.1\r\nHost: here\r\nContent-Length: " + body.length + "\r\n\r\n";
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), open.port())) {
      socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
      socket.getOutputStream().write(body);
      assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
          .startsWith("HTTP/1.1 413")
          .contains("at most 1048576 bytes");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"acs", "tcs"})
  void agentsAreServedIfTheySign(String door) {
    URI uri =
        URI.create(
            "http://127.0.0.1:%d/%s/ws?clusterArn=default&containerInstanceArn=%s"
                .formatted(guarded.port(), door, instance));
    assertThatThrownBy(() -> connect(uri, LIAR).join())
        .isInstanceOf(CompletionException.class)
        .cause()
        .isInstanceOfSatisfying(
            WebSocketHandshakeException.class,
            refusal -> assertThat(refusal.getResponse().statusCode()).isEqualTo(400));
    WebSocket socket = connect(uri, KNOWN).join();
    assertThat(socket.isOutputClosed()).isFalse();
    socket.abort();
  }

  @Test
  void eachEventOfAnInstanceHasAHigherVersionThanTheLast() throws Exception {
    String own = register();
    URI uri =
        URI.create(
            "http://127.0.0.1:%d/acs/ws?clusterArn=default&containerInstanceArn=%s"
                .formatted(open.port(), own));
    connect(uri, KNOWN).join().abort();
    try (Stream<String> lines = ecs.events("after=0")) {
      List<JsonNode> told =
          lines
              .map(EcsClient::json)
              .filter(event -> event.path("resources").path(0).asString().equals(own))
              .map(event -> event.path("detail"))
              .limit(3)
              .toList();
      assertThat(told)
          .extracting(instance -> instance.path("agentConnected").asBoolean())
          .containsExactly(false, true, false);
      assertThat(told)
          .extracting(instance -> instance.path("version").asLong())
          .isSorted()
          .doesNotHaveDuplicates();
    }
  }

  private static CompletableFuture<WebSocket> connect(URI uri, Signer signer) {
    WebSocket.Builder socket = http.client().newWebSocketBuilder();
    signer.sign(uri, socket::header);
    URI address = URI.create(uri.toString().replaceFirst("http", "ws"));
    return socket.buildAsync(address, new WebSocket.Listener() {});
  }

  @Test
  void anAgentThatIsRefusedReadsWhyWhateverItsName() throws Exception {
    URI uri =
        URI.create(
            "http://127.0.0.1:%d/acs/ws?clusterArn=default&containerInstanceArn=%%22x%%22"
                .formatted(open.port()));
    try (Stream<String> refusal = get(uri, KNOWN).body()) {
      assertThat(EcsClient.json(refusal.findFirst().orElseThrow()))
          .isEqualTo(
              EcsClient.json(
                  """
                  {"InactiveInstanceException":"There is no active container instance \\"x\\"."}\
                  """));
    }
  }

  @Test
  void eventsAreToldAsCloudEventsToo() throws Exception {
    try (Stream<String> amazon = ecs.events("after=0");
        Stream<String> cloud = ecs.events("after=0&format=cloudevents")) {
      JsonNode told = EcsClient.json(amazon.findFirst().orElseThrow());
      JsonNode event = EcsClient.json(cloud.findFirst().orElseThrow());
      assertThat(event.path("specversion").asString()).isEqualTo("1.0");
      assertThat(event.path("source").asString()).isEqualTo("urn:aws:ecs:us-east-1:012345678910");
      assertThat(event.path("type")).isEqualTo(told.path("detail-type"));
      assertThat(event.path("subject").asString()).isEqualTo(instance);
      assertThat(event.path("id")).isEqualTo(told.path("id"));
      assertThat(event.path("sequence").asString()).isEqualTo(told.path("order").asString());
      assertThat(event.path("data")).isEqualTo(told.path("detail"));
    }
  }

  @Test
  void whoeverFollowsEventsAfterTooManyOthersIsToldSo() throws Exception {
    try (OrdinalClient client = OrdinalClient.connect(open.storeAddresses());
        ClusterStore store = new ClusterStore(client)) {
      LineStream stream = new LineStream(store, "text/plain", 1);
      InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
      try (HttpListener listener =
          HttpListener.start(any, workers -> () -> new Follower(stream, workers))) {
        URI uri = URI.create("http://127.0.0.1:" + listener.port());
        HttpResponse<Stream<String>> first = get(uri, KNOWN);
        assertThat(first.statusCode()).isEqualTo(200);
        assertThat(get(uri, KNOWN).statusCode()).isEqualTo(503);
        first.body().close();
        await().until(() -> get(uri, KNOWN).statusCode() == 200);
      }
    }
  }

  private static final class Follower extends SimpleChannelInboundHandler<FullHttpRequest> {
    private final LineStream stream;
    private final Executor workers;

    Follower(LineStream stream, Executor workers) {
      this.stream = stream;
      this.workers = workers;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
      workers.execute(() -> stream.open(context, 0, _ -> List.of("something")));
    }
  }

  @Test
  void aRequestCanNameTheOrderIdThatItsAnswerHasToKnow() throws Exception {
    String own = register();
    JsonNode described = describe("", own).path("containerInstances");
    String version = described.path(0).path("version").toString();
    assertThat(describe(version, own).path("containerInstances")).isEqualTo(described);
    assertThat(describe("999999999", own).path("message").asString())
        .startsWith("There is no order ID 999999999 yet, the last is ");
    assertThat(describe("soon", own).path("message").asString())
        .isEqualTo("X-Ordinal-Order is an order ID, not 'soon'.");
  }

  private static JsonNode describe(String order, String arn)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + open.port()))
            .header("X-Amz-Target", "AmazonEC2ContainerServiceV20141113.DescribeContainerInstances")
            .header("X-Ordinal-Order", order)
            .POST(
                HttpRequest.BodyPublishers.ofString(
                    "{\"containerInstances\":[\"%s\"]}".formatted(arn)))
            .build();
    return EcsClient.json(http.send(request).body());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "a.b   | {'url': 'http://a'}                       | A webhook's name has 1 to 100 letters",
        "a     | {}                                        | url should not be null or empty",
        "a     | {'url': 'file:///etc/passwd'}             | url is http://HOST... or https://HOST",
        "a     | {'url': 'http://me:secret@a'}             | url is http://HOST... or https://HOST",
        "a     | {'url': 'http://a', 'format': 'xml'}      | format is cloudwatch or cloudevents",
        "a     | {'url': 'http://a', 'after': 999999999}   | after is an order ID from 0 to ",
        "a     | {'url': 'http://a', 'secret': ''}         | secret has 1 to 2000 characters"
      })
  void aWebhookThatMakesNoSenseIsRefused(String name, String body, String why) {
    JsonNode error = ecs.ask("PUT", "/webhooks/" + name, body);
    assertThat(error.path("message").asString("")).startsWith(why);
    assertThat(ecs.ask("GET", "/webhooks", "").toString()).isEqualTo("{\"webhooks\":[]}");
  }

  @Test
  void onlyWhoSignsLearnsOfWebhooks() throws Exception {
    URI uri = URI.create("http://127.0.0.1:%d/webhooks/none".formatted(guarded.port()));
    assertThat(get(uri, LIAR).statusCode()).isEqualTo(400);
    assertThat(get(uri, KNOWN).statusCode()).isEqualTo(404);
  }
}
