package dev.ordinal.agent.runtime;

import static dev.ordinal.agent.testing.SamplePayloads.container;
import static dev.ordinal.agent.testing.SamplePayloads.task;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.manager.program.Signer;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files and variables that a process with a role gets. */
class RoleFilesTest {
  private static final String MANAGER = "https://manager.invalid:7500";
  private static final String STORE = "store.invalid:7400";
  private static final String ROLE =
      """
      {'ordinalLaunch':
        {'cluster': 'default', 'launchType': 'EC2', 'enableExecuteCommand': false, 'role': 'app'}}
      """;

  @TempDir private Path folder;
  @AutoClose private ProcessRuntime runtime;

  @BeforeEach
  void start() {
    runtime = new ProcessRuntime(folder, Duration.ZERO);
  }

  private Map<String, String> equip(String store, String authorities, String own) throws Exception {
    PayloadMessage.OfTask task =
        task("id", ROLE, container("{'environment': {%s}}".formatted(own)));
    var tokens = new TreeMap<>(Map.of(task.arn(), "the token"));
    RoleFiles files = runtime.roles();
    files.take(
        new PayloadMessage.OfTokens(tokens, List.of(store), authorities), URI.create(MANAGER));
    return files.equip(task, task.containers().getFirst()).environment();
  }

  private static Path file(Map<String, String> variables, String name) {
    return Path.of(variables.getOrDefault(name, "missing"));
  }

  private static void assertRoleAtManagers(Map<String, String> variables) {
    assertThat(new AwsEnvironment(variables).signer())
        .contains(Signer.ofToken(file(variables, AwsEnvironment.WEB_TOKEN_FILE)));
  }

  @Test
  void withTlsAllClientsGetTheTokenAndTheAuthorities() throws Exception {
    Map<String, String> variables = equip(STORE, "the authorities", "");

    assertThat(file(variables, "ORDINAL_TOKEN_FILE")).hasContent("the token");
    assertThat(file(variables, "ORDINAL_TLS_CA")).hasContent("the authorities");
    assertThat(file(variables, "AWS_CA_BUNDLE")).hasContent("the authorities");
    assertRoleAtManagers(variables);
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1:1,true", "localhost:1,true", "[::1]:1,true", "192.0.2.1:1,false"})
  void withoutTlsOnlyALocalStoreGetsTheToken(String store, boolean getsIt) throws Exception {
    Map<String, String> variables = equip(store, "", "");

    assertThat(variables.containsKey("ORDINAL_TOKEN_FILE")).isEqualTo(getsIt);
    assertThat(variables)
        .containsEntry("ORDINAL_ADDRESSES", store)
        .doesNotContainKeys("ORDINAL_TLS_CA", "AWS_CA_BUNDLE");
    assertRoleAtManagers(variables);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ORDINAL_ADDRESSES", "ORDINAL_TLS_CERT"})
  void aContainerWithItsOwnWayToAStoreKeepsTheRoleOnlyAtManagers(String name) throws Exception {
    Map<String, String> variables = equip(STORE, "the authorities", "'%s': 'own'".formatted(name));

    assertThat(variables).doesNotContainKeys("ORDINAL_TOKEN_FILE", "ORDINAL_TLS_CA");
    assertRoleAtManagers(variables);
  }

  @Test
  void onlyTheManagersServicesGoToItAndAContainersOwnEndpointWins() throws Exception {
    assertThat(equip(STORE, "", ""))
        .containsEntry("AWS_ENDPOINT_URL_STS", MANAGER)
        .containsEntry("AWS_ENDPOINT_URL_ECS", MANAGER)
        .doesNotContainKeys("AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_S3");
    assertThat(equip(STORE, "", "'AWS_ENDPOINT_URL': 'own'").keySet())
        .noneMatch(name -> name.startsWith("AWS_ENDPOINT_URL_"));
  }

  @Test
  void theSweepDeletesOnlyTheTokensThatNoManagerRenews() throws Exception {
    Path token = file(equip(STORE, "", ""), AwsEnvironment.WEB_TOKEN_FILE);
    runtime.sweep(Instant.now());
    assertThat(token).exists();

    try (ProcessRuntime next = new ProcessRuntime(folder, Duration.ZERO)) {
      next.sweep(Instant.now());
    }

    assertThat(token).doesNotExist();
  }
}
