package dev.ordinal.manager.roles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import dev.ordinal.agent.link.ManagerSocket;
import dev.ordinal.agent.runtime.ProcessRuntime;
import dev.ordinal.agent.testing.OneInstance;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.AccessControl;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ClusterLimits;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Sandbox;
import dev.ordinal.manager.program.Signer;
import dev.ordinal.manager.protocol.AgentStatus;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.manager.testing.AwsClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The tokens of tasks that run as processes, at a real store and real managers. */
class TaskRolesIT {
  private static final String APP = "task-role#app";

  @TempDir private Path folder;
  @AutoClose private RoleCluster cluster;
  private String task;
  private Map<String, String> variables;
  private Path file;

  @BeforeEach
  void start() throws Exception {
    cluster =
        new RoleCluster(folder, new ProcessRuntime(folder.resolve("tasks"), Duration.ofSeconds(1)));

    task = run("'taskRoleArn':'arn:aws:iam::000000000000:role/app'", "");
    variables = variablesOf(task);
    file = Path.of(variables.getOrDefault("AWS_WEB_IDENTITY_TOKEN_FILE", "missing"));
  }

  private String run(String ofTask, String environment) throws Exception {
    return cluster.run(
        """
        {'family':'app',%s,'containerDefinitions':[{'name':'c','image':'none','memory':32,
          'command':['sleep','1200'],'environment':[%s]}]}
        """
            .formatted(ofTask, environment));
  }

  private Map<String, String> variablesOf(String id) throws Exception {
    return cluster
        .exec(RoleCluster.key("admin"), id, "", "env")
        .output()
        .lines()
        .map(line -> line.split("=", 2))
        .filter(pair -> pair.length == 2)
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
  }

  private JsonNode callAs(Path token, String operation) throws InterruptedException {
    return cluster.client(Signer.ofToken(token)).call(operation, Map.of());
  }

  private Path copy(String token) throws IOException {
    return Files.writeString(Files.createTempFile(folder, "token", ""), token);
  }

  private String assume(String role, String token, String more) {
    String form =
        "Action=AssumeRoleWithWebIdentity&RoleArn=%s&WebIdentityToken=%s%s"
            .formatted(role, token, more);
    return cluster
        .http()
        .send(
            HttpRequest.newBuilder(cluster.url(1))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form))
                .build())
        .body();
  }

  private static String element(String xml, String name) {
    return Pattern.compile("<%s>([^<]*)".formatted(name))
        .matcher(xml)
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError(xml))
        .group(1);
  }

  private String listWithSession(String token, String secret) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(cluster.url(0).resolve("/"))
            .header("X-Amz-Target", "AmazonEC2ContainerServiceV20141113.ListTasks")
            .header("X-Amz-Security-Token", token)
            .POST(HttpRequest.BodyPublishers.ofString("{}"));
    new AwsClient(cluster.http(), 0, RoleTokens.SESSION_KEY, secret).sign(request, "ecs", "{}");
    return cluster.http().send(request.build()).body();
  }

  @Test
  void aTaskGetsTheUsualVariablesUnlessItHasCredentialsOfItsOwnOrNoRole() throws Exception {
    assertThat(variables)
        .containsEntry("AWS_ROLE_ARN", "arn:aws:iam::000000000000:role/app")
        .containsEntry("AWS_ROLE_SESSION_NAME", task)
        .containsEntry("AWS_ENDPOINT_URL_STS", cluster.url(0).toString())
        .containsEntry("AWS_REGION", "us-east-1")
        .containsEntry("ORDINAL_TOKEN_FILE", file.toString())
        .containsKey("ORDINAL_ADDRESSES");
    assertThat(new AwsEnvironment(variables).signer()).contains(Signer.ofToken(file));
    assertThat(
            variablesOf(run("'taskRoleArn':'app'", "{'name':'AWS_ACCESS_KEY_ID','value':'own'}")))
        .containsKey("ORDINAL_TOKEN_FILE")
        .doesNotContainKeys("AWS_ENDPOINT_URL_STS", "AWS_ROLE_ARN");
    assertThat(variablesOf(run("'cpu':'64'", "")))
        .doesNotContainKeys("ORDINAL_TOKEN_FILE", "AWS_ROLE_ARN");
    assertThatThrownBy(() -> cluster.exec(RoleCluster.key("operator"), task, "", "env"))
        .hasMessageContaining("operator may not use the task role app");
  }

  @Test
  void theStoreAndTheManagersGiveItTheRightsOfItsRoleAndNameTheTask() throws Exception {
    try (OrdinalClient client = cluster.with(file)) {
      assertThat(client.admin().access().rules().identity()).isEqualTo(APP + "/" + task);
      assertThat(
              client
                  .commit(Transaction.blind().put(Key.of("app/a"), Value.of("1")).build())
                  .isCommitted())
          .isTrue();
      assertThatThrownBy(() -> client.snapshot().get(Key.of("other")))
          .hasMessageContaining(APP + "/" + task);
    }
    assertThat(callAs(file, "ListTasks").toString()).contains(task);
    assertThatThrownBy(() -> callAs(file, "DeleteCluster"))
        .hasMessageContaining("--write-cluster default --to " + APP + "'");
    await()
        .untilAsserted(() ->
            assertThat(cluster.changesOf(APP))
                .containsExactly("REFUSAL %s/%s DeleteCluster".formatted(APP, task)));
  }

  @Test
  void aSessionIsOnlyForItsRoleAndTheManagersAndEndsWithItsTask() throws Exception {
    String token = Files.readString(file);
    String answer = assume("app", token, "");
    String session = element(answer, "SessionToken");
    String secret = element(answer, "SecretAccessKey");

    assertThat(listWithSession(session, secret)).contains(task, "taskArns");
    assertThat(listWithSession(session, "guess")).contains("InvalidSignatureException");
    assertThat(assume("admin", token, "")).contains("AccessDenied");
    assertThat(assume("app", token, "&Policy=none")).contains("no parameter Policy");
    assertThat(assume("app", session, "")).contains("InvalidIdentityToken");
    try (OrdinalClient client = cluster.with(copy(session))) {
      assertThatThrownBy(() -> client.snapshot().get(Key.of("app/a")))
          .hasMessageContaining("audience");
    }

    cluster.call("StopTask", "{'task':'%s'}".formatted(task));
    OneInstance.until(() -> cluster.task(task).progress().isStopped());

    assertThat(listWithSession(session, secret)).contains("has stopped");
    assertThatThrownBy(() -> callAs(copy(token), "ListTasks")).hasMessageContaining("has stopped");
    assertThat(file).doesNotExist();
  }

  @Test
  void aMemberEntersNoTaskWithARoleAndNoneOutsideItsSandbox() throws Exception {
    Signer member = RoleCluster.key("member");
    String plain = run("'cpu':'64'", "");
    assertThat(cluster.exec(member, plain, "", "true").code()).isZero();
    assertThatThrownBy(() -> cluster.exec(member, task, "", "true"))
        .hasMessageContaining("--use-role app");

    cluster.store().update(draft -> Sandboxes.put(draft, "default", "exams", Sandbox.USUAL));

    assertThatThrownBy(() -> cluster.exec(member, plain, "", "true"))
        .hasMessageContaining("older than the sandbox");
  }

  @Test
  void anAgentGetsTheTokensOfItsOwnTasksAlone() throws Exception {
    String other =
        cluster
            .call(
                "RegisterContainerInstance",
                """
                {'attributes':[{'name':'%s'}],'totalResources':[
                  {'name':'CPU','type':'INTEGER','integerValue':1024},
                  {'name':'MEMORY','type':'INTEGER','integerValue':1024}]}
                """
                    .formatted(Capabilities.TASK_ROLE))
            .at("/containerInstance/containerInstanceArn")
            .asString();
    cluster.setLifetime(ClusterLimits.TOKEN_MIN);
    ManagerClient manager = cluster.client(RoleCluster.key("admin"));
    String endpoint =
        manager
            .call("DiscoverPollEndpoint", Map.of("containerInstance", other))
            .path("endpoint")
            .asString();
    URI uri = ManagerSocket.uri(endpoint, "default", other, "first");
    List<PayloadMessage> payloads = new CopyOnWriteArrayList<>();
    var handlers = new ManagerSocket.Handlers(payloads::add, _ -> {}, _ -> {}, _ -> {}, _ -> {});

    try (ManagerSocket socket = new ManagerSocket(manager, uri, handlers, Map.of())) {
      socket.send(AgentStatus.PLAIN);
      OneInstance.until(() ->
          cluster
              .store()
              .current()
              .isConnected("default", Realm.name(Realm.Kind.CONTAINER_INSTANCE, other)));
      String own =
          cluster
              .call(
                  "StartTask",
                  "{'taskDefinition':'app','containerInstances':['%s']}".formatted(other))
              .at("/tasks/0/taskArn")
              .asString();
      OneInstance.until(() -> payloads.stream().anyMatch(each -> each.tasks().isEmpty()));

      assertThat(payloads)
          .allSatisfy(each ->
              assertThat(Objects.requireNonNull(each.ordinalTokens()).byTask())
                  .containsOnlyKeys(own));
    }
  }

  @Test
  void aChangedOrUnsignedTokenIsRefused() throws Exception {
    String[] parts = Files.readString(file).split("\\.", -1);
    Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
    UnaryOperator<String> changed =
        part ->
            encoder.encodeToString(
                new String(Base64.getUrlDecoder().decode(part), StandardCharsets.UTF_8)
                    .replace("app", "admin")
                    .replace("ES256", "HS256")
                    .getBytes(StandardCharsets.UTF_8));

    for (String token :
        List.of(
            String.join(".", parts[0], changed.apply(parts[1]), parts[2]),
            String.join(".", changed.apply(parts[0]), parts[1], parts[2]),
            String.join(".", parts[0], parts[1], ""))) {
      assertThatThrownBy(() -> callAs(copy(token), "ListTasks"))
          .hasMessageContaining("The token of a task is not valid");
    }
  }

  @Test
  void afterAFailoverTheOldTokenStaysValidAndAnotherKeySignsTheNext() throws Exception {
    String before = Files.readString(file);

    cluster.stopFirstManager();
    OneInstance.until(() -> !Files.readString(file).equals(before));

    assertThat(callAs(copy(before), "ListTasks").toString()).contains(task);
    assertThat(callAs(file, "ListTasks").toString()).contains(task);
    try (OrdinalClient client = cluster.with(file)) {
      assertThat(client.snapshot().get(Key.of("app/a"))).isEmpty();
    }
    assertThat(publishedKeys()).hasSize(2).noneMatch(JWK::isPrivate);
  }

  private List<JWK> publishedKeys() throws ParseException {
    return JWKSet.parse(
            cluster
                .http()
                .send(
                    HttpRequest.newBuilder(cluster.url(1).resolve("/.well-known/jwks.json"))
                        .build())
                .body())
        .getKeys();
  }

  private List<String> trustedKeys() {
    return cluster.admin().admin().access().rules().rules().stream()
        .filter(AccessRule.IssuerKey.class::isInstance)
        .map(rule -> ((AccessRule.IssuerKey) rule).name())
        .toList();
  }

  /** The cluster's own managers would delete a key from the future. */
  private static Instant aRotationAgo() {
    return Instant.now().minus(RoleKeys.ROTATION);
  }

  @Test
  void aShortTokenIsRenewedAfterTheLifetimeWasRaised() throws Exception {
    cluster.setLifetime(ClusterLimits.TOKEN_MIN);
    Catalog _ = cluster.store().current();
    Path own =
        Path.of(variablesOf(run("'taskRoleArn':'app'", "")).getOrDefault("ORDINAL_TOKEN_FILE", ""));
    String before = Files.readString(own);

    cluster.setLifetime(ClusterLimits.TOKEN_MAX);

    OneInstance.until(() -> !Files.readString(own).equals(before));
  }

  @Test
  void aPlantedKeyThatLastsTooLongOrHasAnotherNameIsDeleted() {
    RoleKeys keys = new RoleKeys(cluster.store(), Instant::now, new SecureRandom());
    PublishedKey real = keys.signing().published();
    String lasting = UUID.randomUUID().toString();
    String misnamed = UUID.randomUUID().toString();
    Moment late = new Moment(Instant.now().plus(Duration.ofDays(1)).toEpochMilli());
    cluster
        .store()
        .update(draft -> {
          draft.put(PublishedKey.SHELF, lasting, new PublishedKey(lasting, real.jwk(), "", late));
          draft.put(
              PublishedKey.SHELF,
              misnamed,
              new PublishedKey(real.id(), real.jwk(), "", real.expiresAt()));
        });
    assertThat(keys.find(lasting)).isEmpty();
    assertThat(keys.find(misnamed)).isEmpty();

    keys.maintain();

    assertThat(PublishedKey.SHELF.names(cluster.store().current(), ""))
        .contains(real.id())
        .doesNotContain(lasting, misnamed);
    assertThat(trustedKeys()).contains(real.id()).doesNotContain(lasting, misnamed);
  }

  @Test
  void theOldKeySignsUntilTheStoreTrustsTheNext() {
    AtomicReference<Instant> now = new AtomicReference<>(aRotationAgo());
    RoleKeys keys = new RoleKeys(cluster.store(), now::get, new SecureRandom());
    String first = keys.signing().published().id();
    AccessControl access = cluster.admin().admin().access();
    List<AccessRule> admin =
        List.of(new AccessRule.Grant("manager", AccessRule.Right.ADMIN, Key.of("ecs/")));
    var _ =
        access.change(
            List.of(new AccessRule.Grant("manager", AccessRule.Right.WRITE, Key.of("ecs"))), admin);

    now.updateAndGet(time -> time.plus(RoleKeys.ROTATION));
    assertThat(keys.signing().published().id()).isEqualTo(first);

    var _ = access.change(admin, List.of());
    now.updateAndGet(time -> time.plus(RoleKeys.RETRY_PAUSE));
    assertThat(keys.signing().published().id()).isNotEqualTo(first).isIn(trustedKeys());
  }

  @Test
  void aKeyRotatesAndIsWithdrawnOnceItsTokensHaveExpired() {
    AtomicReference<Instant> now = new AtomicReference<>(aRotationAgo());
    RoleKeys keys = new RoleKeys(cluster.store(), now::get, new SecureRandom());
    RoleTokens tokens = new RoleTokens(cluster.store(), keys, List.of());
    RoleHolder holder = new RoleHolder("default", task, "app");
    String first = keys.signing().published().id();
    now.updateAndGet(time -> time.plus(RoleKeys.ROTATION).minusSeconds(1));
    String token = tokens.issue(holder, tokens.lifetime("default"));

    now.updateAndGet(time -> time.plusSeconds(1));
    String second = keys.signing().published().id();
    assertThat(second).isNotEqualTo(first);
    assertThat(tokens.holderOf(token)).isEqualTo(holder);
    assertThat(trustedKeys()).contains(first, second);

    now.updateAndGet(time -> time.plus(tokens.lifetime("default")));
    assertThatThrownBy(() -> tokens.holderOf(token)).hasMessageContaining("has expired");

    now.updateAndGet(time -> time.plus(RoleKeys.RETENTION));
    keys.maintain();
    assertThat(trustedKeys()).contains(second).doesNotContain(first);
    assertThat(keys.keySet()).contains(second).doesNotContain(first);

    cluster.store().update(draft -> draft.delete(PublishedKey.SHELF, second));
    Catalog _ = cluster.store().current();
    assertThat(keys.signing().published().id()).as("after a restore").isNotEqualTo(second);
    assertThat(trustedKeys()).doesNotContain(second);
  }

  @Test
  void managersMayPublishTheKeysOfNoOtherIssuer() throws Exception {
    AccessRule foreign =
        new AccessRule.IssuerKey(
            "https://sso.example.com", "k", publishedKeys().getFirst().toJSONString(), "");

    assertThatThrownBy(
            () -> cluster.store().client().admin().access().change(List.of(foreign), List.of()))
        .hasMessageContaining("all keys");
  }
}
