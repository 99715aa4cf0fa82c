package dev.ordinal.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DockerLoginsTest {
  @TempDir private Path folder;

  private DockerLogins logins(String config) throws IOException {
    return new DockerLogins(
        Files.writeString(folder.resolve("config.json"), config.replace('\'', '"')),
        folder.toString());
  }

  private void helper(String name, String script) throws IOException {
    assertThat(
            Files.writeString(folder.resolve("docker-credential-" + name), "#!/bin/sh\n" + script)
                .toFile()
                .setExecutable(true))
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "https://index.docker.io/v1/, team/app:1, true",
    "docker.io, app:1, true",
    "https://r.test:5000/v2/, r.test:5000/a/b, true",
    "localhost, localhost/app, true",
    "r.test, r.test:5000/app, false",
    "docker.io, r.test/app, false"
  })
  void aLoginGoesOnlyToItsRegistry(String server, String image, boolean isSent) throws Exception {
    assertThat(logins("\uFEFF{'auths': {'%s': {'auth': 'bWU6YTpi'}}}".formatted(server)).of(image))
        .isEqualTo(isSent ? Map.of("username", "me", "password", "a:b") : Map.of());
  }

  @Test
  void aRenewedLoginCounts() throws Exception {
    DockerLogins first = logins("");
    assertThat(first.of("app")).isEmpty();
    logins("{'auths': {'docker.io': {'identitytoken': 'new'}}}");
    assertThat(first.of("app")).containsEntry("identitytoken", "new");
  }

  @Test
  void theHelperOfARegistryComesBeforeTheStore() throws Exception {
    helper("own", "printf '{\"Username\": \"%s\", \"Secret\": \"%s\"}' $1 $(cat)");
    helper("all", "echo '{\"Username\": \"<token>\", \"Secret\": \"t\"}'");
    helper("none", "echo credentials not found in native keychain; exit 1");
    DockerLogins logins =
        logins("{'credsStore': 'all', 'credHelpers': {'r.test': 'own', 'n.test': 'none'}}");
    assertThat(logins.of("r.test/app")).isEqualTo(Map.of("username", "get", "password", "r.test"));
    assertThat(logins.of("app")).isEqualTo(Map.of("identitytoken", "t"));
    assertThat(logins.of("n.test/app")).isEmpty();
  }

  @Test
  void aFailureNamesItsCauseAndNoSecret() throws Exception {
    helper("bad", "echo secret");
    assertThatThrownBy(() -> logins("{'credsStore': 'bad'}").of("app"))
        .hasMessage("docker-credential-bad: its answer is not valid JSON");
    assertThatThrownBy(() -> logins("{'credsStore': 'no'}").of("app")).hasMessageContaining("PATH");
    assertThatThrownBy(() -> logins("{secret").of("app"))
        .hasMessageEndingWith("config.json is not valid JSON");
  }
}
