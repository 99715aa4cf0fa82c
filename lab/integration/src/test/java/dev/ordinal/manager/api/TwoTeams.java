package dev.ordinal.manager.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import dev.ordinal.agent.Agent;
import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.agent.runtime.SimulatedRuntime;
import dev.ordinal.batch.BatchMain;
import dev.ordinal.batch.BatchScheduler;
import dev.ordinal.batch.protocol.SchedulerApi;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.http.HttpListener;
import dev.ordinal.manager.ClusterMain;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.ManagerCore;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.aws.AwsServices;
import dev.ordinal.manager.callers.RequestLog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.cloudwatch.CloudWatchLogs;
import dev.ordinal.manager.fields.FieldTable;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.program.Signer;
import dev.ordinal.manager.secrets.Keyring;
import dev.ordinal.manager.testing.AwsClient;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.testing.TokenMint;
import dev.ordinal.services.ServiceScheduler;
import dev.ordinal.testbed.Http;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;

/** A cluster whose store enforces access rules. It has the keys admin, vision and speech. */
final class TwoTeams implements AutoCloseable {
  private static final Realm REALM = new Realm("us-east-1", "000000000000");

  private final TestCluster replicas;
  private final OrdinalClient client;
  private final ManagerCore core;
  private final HttpListener server;
  private final URI url;
  private final Http http = new Http();
  private final BatchScheduler jobs;
  private final ServiceScheduler services;
  private final Agent agent;

  TwoTeams(Path folder) throws Exception {
    replicas = TestCluster.start(folder.resolve("store"), 1);
    TokenMint mint = new TokenMint("key");
    AccessChanges.add(replicas.channel(1), List.of(mint.rule()));
    AccessChanges.add(replicas.channel(1), AccessChanges.administeredBy("admin"));
    Path token =
        Files.writeString(
            folder.resolve("jwt"), mint.token(TokenMint.claims("admin", Duration.ofHours(1))));
    client = OrdinalClient.builder(replicas.addresses()).token(token).build();
    List.of("vision", "speech").forEach(this::addTeam);
    Path key = folder.resolve("key");
    var _ = Keyring.create(key);
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    Map<String, String> secrets = Map.of("admin", "secret", "vision", "secret", "speech", "secret");
    core =
        new ManagerCore(
            client,
            new Manager.Settings(
                replicas.addresses(),
                any,
                REALM,
                secrets,
                100,
                Duration.ofDays(1),
                Optional.of(key),
                Optional.empty(),
                Optional.empty()),
            new SecureRandom());
    server = core.handlers().listen(any);
    url = URI.create("http://127.0.0.1:" + server.port());
    core.start(url);
    call("admin", "CreateCluster", "");
    jobs = BatchScheduler.on(core.store(), REALM);
    services = ServiceScheduler.on(core.store(), REALM, ServiceScheduler.Pace.USUAL);
    agent =
        new Agent(
            as("admin"),
            new Agent.Machine("default", 16_384, 16_384, List.of()),
            new SimulatedRuntime(ContainerLifetime.ENDLESS),
            Optional.empty());
    agent.start();
    assertThat(agent.awaitReady(Duration.ofMinutes(3))).isTrue();
  }

  private void addTeam(String name) {
    List<AccessRule> rules = new ArrayList<>(List.of(new AccessRule.Member(name, name)));
    Stream.of(
            ClusterRight.TEAM.prefix("default/" + name),
            ClusterRight.SCHEDULE.prefix("default/" + name),
            ClusterRight.READ_FAMILY.prefix("common"))
        .forEach(prefix ->
            rules.add(new AccessRule.Grant(name, AccessRule.Right.WRITE, Key.of(prefix))));
    var _ = client.admin().access().change(rules, List.of());
  }

  ClusterStore store() {
    return core.store();
  }

  /** Returns the name of every operation and verb, from the tables that serve them. */
  List<String> operations() {
    ApiContext site = new ApiContext(core.store(), REALM, InstantSource.system(), 1);
    return Streams.concat(
            new EcsApi(site).names().stream(),
            SchedulerApi.OPERATIONS.stream(),
            new AwsServices(site, new RequestLog(core.store())).names().stream(),
            Stream.of(CloudWatchLogs.Operation.values()).map(each -> "logs:" + each.wireName()),
            FieldTable.BATCH.owners().values().stream()
                .filter(each -> each.kind() == FieldTable.Kind.OPERATION)
                .map(each -> "batch:" + each.name()),
            Stream.of(ClusterMain.line(), BatchMain.commandLine()).flatMap(TwoTeams::verbs))
        .toList();
  }

  private static Stream<String> verbs(CommandLine line) {
    return line.getSubcommands().isEmpty()
        ? Stream.of(line.getCommandSpec().qualifiedName().substring("ordinal ".length()))
        : line.getSubcommands().values().stream().distinct().flatMap(TwoTeams::verbs);
  }

  /**
   * Calls one of them with its arguments, or with its JSON fields. Returns what the caller sees.
   */
  String call(String key, String operation, String input) throws Exception {
    String json = "{" + input.replace('\'', '"') + "}";
    if (operation.contains(" ")) {
      return verb(key, operation, input);
    } else if (operation.startsWith("batch:")) {
      String arn = URLEncoder.encode(input, StandardCharsets.UTF_8);
      return switch (operation.substring("batch:".length())) {
        case "TagResource" -> send(key, "POST /v1/tags/" + arn, "", "{\"tags\": {\"a\": \"b\"}}");
        case "UntagResource" -> send(key, "DELETE /v1/tags/" + arn + "?tagKeys=a", "", "");
        case "ListTagsForResource" -> send(key, "GET /v1/tags/" + arn, "", "");
        case String name -> send(key, "POST /v1/" + name, "", json);
      };
    } else if (operation.contains(":")) {
      return new AwsClient(http, url.getPort(), key, "secret")
          .call(operation, operation.matches("(ec2|sts):.*") ? input : json);
    }
    return send(key, "POST /", operation, json);
  }

  private String verb(String key, String name, String arguments) {
    List<String> words =
        Splitter.on(' ')
            .omitEmptyStrings()
            .splitToStream(
                "%s --manager %s --access-key %s=secret %s".formatted(name, url, key, arguments))
            .map(word -> word.replace('~', ' '))
            .toList();
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    CommandLine line = name.startsWith("batch") ? BatchMain.commandLine() : ClusterMain.line();
    int code = line.setOut(out).setErr(out).execute(words.stream().skip(1).toArray(String[]::new));
    return text + (code == 0 ? "" : "Exception: exit code " + code);
  }

  /** Sends a request, whose {@code line} has the method and the path. */
  String send(String key, String line, String operation, String body) throws Exception {
    return http.send(request(key, line, operation, body)).body();
  }

  Stream<String> events(String key) throws Exception {
    return http.stream(request(key, "GET /events?after=0", "", "")).body();
  }

  private HttpRequest request(String key, String line, String operation, String body) {
    String[] parts = line.split(" ", 2);
    URI uri = url.resolve(parts[1]);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri).method(parts[0], HttpRequest.BodyPublishers.ofString(body));
    if (!operation.isEmpty()) {
      request.header("X-Amz-Target", "AmazonEC2ContainerServiceV20141113." + operation);
    }
    new AwsClient(http, url.getPort(), key, "secret").sign(request, "ecs", body);
    return request.build();
  }

  private ManagerClient as(String key) {
    return new ManagerClient(
        http.client(), List.of(url), Optional.of(new Signer(key, "secret", REALM.region())));
  }

  @Override
  public void close() {
    agent.close();
    services.close();
    jobs.close();
    http.close();
    server.close();
    core.close();
    client.close();
    replicas.close();
  }
}
