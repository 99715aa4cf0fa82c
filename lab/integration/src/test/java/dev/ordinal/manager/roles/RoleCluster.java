package dev.ordinal.manager.roles;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.Agent;
import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.agent.testing.OneInstance;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.ChangeRecord;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.LimitRows;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.exec.ExecSession;
import dev.ordinal.manager.history.ChangeSearch;
import dev.ordinal.manager.model.ClusterLimits;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.program.Signer;
import dev.ordinal.manager.protocol.ExecRequest;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.testing.TokenMint;
import dev.ordinal.testbed.Http;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A store that enforces access rules, two managers with the rights that the manual gives them, and
 * one agent. The key admin may do everything, and the key operator may only run commands in tasks.
 * The key member is in the team exams. The task role app may read the cluster, and write under
 * app/.
 */
final class RoleCluster implements AutoCloseable {
  private static final Realm REALM = new Realm("us-east-1", "000000000000");

  private final Http http = new Http();
  private final Path folder;
  private final TestCluster replicas;
  private final TokenMint mint = new TokenMint("key");
  private final OrdinalClient admin;
  private final OrdinalClient ofManagers;
  private final ClusterStore store;
  private final List<Manager> managers = new ArrayList<>();
  private final Agent agent;

  RoleCluster(Path folder, ContainerRuntime runtime) throws Exception {
    this.folder = folder;
    replicas = TestCluster.start(folder.resolve("store"), 1);
    AccessChanges.add(replicas.channel(1), List.of(mint.rule()));
    AccessChanges.add(replicas.channel(1), AccessChanges.administeredBy("admin"));
    admin = as("admin");
    grant("manager", AccessRule.Right.ADMIN, "ecs/");
    grant("agent", AccessRule.Right.WRITE, ClusterRight.AGENT.prefix("default"));
    grant("operator", AccessRule.Right.WRITE, ClusterRight.EXEC.prefix("default"));
    grant("task-role#app", AccessRule.Right.WRITE, "app/");
    grant("task-role#app", AccessRule.Right.READ, ClusterRight.READ_CLUSTER.prefix("default"));
    grant("member", AccessRule.Right.WRITE, ClusterRight.TEAM.prefix("default/exams"));
    grant("member", AccessRule.Right.WRITE, ClusterRight.USE_HOST.prefix("default"));
    ofManagers = as("manager");
    store = new ClusterStore(ofManagers);
    for (int i = 0; i < 2; i++) {
      managers.add(
          Manager.on(
              store,
              new Manager.Settings(
                  replicas.addresses(),
                  new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                  REALM,
                  Map.of(
                      "admin",
                      "secret",
                      "agent",
                      "secret",
                      "operator",
                      "secret",
                      "member",
                      "secret"),
                  100,
                  Duration.ofDays(1))));
    }
    call("CreateCluster", "{}");
    setLifetime(ClusterLimits.TOKEN_MAX);
    agent =
        new Agent(
            new ManagerClient(http.client(), List.of(url(0), url(1)), Optional.of(key("agent"))),
            new Agent.Machine("default", 4_096, 4_096, List.of()),
            runtime,
            Optional.empty());
    agent.start();
    assertThat(agent.awaitReady(Duration.ofMinutes(3))).isTrue();
  }

  void setLifetime(Duration time) {
    store.update(draft ->
        LimitRows.put(draft, "default", new ClusterLimits(null, false, 60, 1, time.toSeconds())));
  }

  static Signer key(String id) {
    return new Signer(id, "secret", REALM.region());
  }

  private OrdinalClient as(String identity) throws Exception {
    return with(
        Files.writeString(
            folder.resolve(identity + ".jwt"),
            mint.token(TokenMint.claims(identity, Duration.ofHours(1)))));
  }

  /** A client of the store that has this token file. Its caller closes it. */
  OrdinalClient with(Path token) {
    return OrdinalClient.builder(replicas.addresses()).token(token).build();
  }

  private void grant(String identity, AccessRule.Right right, String prefix) {
    String role = identity.replace('#', '.');
    var _ =
        admin
            .admin()
            .access()
            .change(
                List.of(
                    new AccessRule.Grant(role, right, Key.of(prefix)),
                    new AccessRule.Member(role, identity)),
                List.of());
  }

  OrdinalClient admin() {
    return admin;
  }

  /** The store as the managers have it. */
  ClusterStore store() {
    return store;
  }

  Http http() {
    return http;
  }

  URI url(int manager) {
    return URI.create("http://127.0.0.1:" + managers.get(manager).port());
  }

  /** Ends the manager to which the agent has connected first. */
  void stopFirstManager() {
    managers.getFirst().close();
  }

  /** A client of the second manager. */
  ManagerClient client(Signer signer) {
    return new ManagerClient(http.client(), List.of(url(1)), Optional.of(signer));
  }

  /** Calls the API as admin, with JSON in which ' stands for ". */
  JsonNode call(String operation, String json) throws InterruptedException {
    return client(key("admin"))
        .call(operation, JsonMapper.shared().readTree(json.replace('\'', '"')));
  }

  /** Registers a definition, and returns the ID of a running task of exams that allows commands. */
  String run(String definition) throws InterruptedException {
    String arn =
        call("RegisterTaskDefinition", definition)
            .at("/taskDefinition/taskDefinitionArn")
            .asString();
    String id =
        Realm.name(
            Realm.Kind.TASK,
            call(
                    "RunTask",
                    """
                    {'taskDefinition':'%s','enableExecuteCommand':true,
                     'tags':[{'key':'ordinal:share','value':'exams'}]}
                    """
                        .formatted(arn))
                .at("/tasks/0/taskArn")
                .asString());
    OneInstance.until(() -> task(id).progress().lastStatus() != TaskStatus.PENDING);
    assertThat(task(id).progress().stoppedReason()).isNull();
    return id;
  }

  Task task(String id) {
    return store.current().task("default", id).orElseThrow().value();
  }

  /** Runs a command in a task, and gives it this input. */
  OneInstance.Result exec(Signer caller, String task, String input, String... command)
      throws IOException, InterruptedException {
    return OneInstance.finish(
        ExecSession.start(
            client(caller).channels(),
            new ExecRequest("default", task, null, List.of(command), null)),
        input);
  }

  /** Returns the records of who did what of a caller, as {@code KIND CALLER OPERATION}. */
  List<String> changesOf(String caller) {
    return new ChangeSearch(
            "default",
            EnumSet.allOf(ChangeRecord.Kind.class),
            caller,
            "",
            0,
            Long.MAX_VALUE,
            Long.MAX_VALUE)
        .newest(100, store, Rights.ALL).stream()
            .map(ChangeSearch.Found::record)
            .map(each -> each.kind() + " " + each.caller() + " " + each.operation())
            .toList();
  }

  @Override
  public void close() {
    agent.close();
    http.close();
    managers.forEach(Manager::close);
    store.close();
    ofManagers.close();
    admin.close();
    replicas.close();
  }
}
