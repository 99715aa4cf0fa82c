package dev.ordinal.manager.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.program.Signer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AwsEnvironmentTest {
  @Test
  void theOptionOverridesTheVariablesAndThoseTheProfile(@TempDir Path home) throws IOException {
    Map<String, String> variables = new HashMap<>(Map.of("HOME", home.toString()));
    assertThat(new AwsEnvironment(variables).signer()).isEmpty();
    Path aws = Files.createDirectory(home.resolve(".aws"));
    String profile = "\uFEFF[%s]\r\naws_access_key_id = %s\r\naws_secret_access_key = s\r\n";
    Files.writeString(aws.resolve("credentials"), profile.formatted("default", "usual"));
    Files.writeString(aws.resolve("config"), profile.formatted("profile shop", "named"));

    assertThat(new AwsEnvironment(variables).signer()).map(Signer::accessKey).contains("usual");
    variables.put("AWS_PROFILE", "shop");
    assertThat(new AwsEnvironment(variables).signer()).map(Signer::accessKey).contains("named");
    variables.putAll(Map.of("AWS_ACCESS_KEY_ID", "set", "AWS_SECRET_ACCESS_KEY", "s"));
    assertThat(new AwsEnvironment(variables).signer()).map(Signer::accessKey).contains("set");
    assertThat(new AwsEnvironment(variables).signer(Map.of("given", "s"), "r"))
        .contains(new Signer("given", "s", "r"));
  }

  @Test
  void theBundleIsReadOnlyForHttps(@TempDir Path folder) {
    AwsEnvironment aws =
        new AwsEnvironment(Map.of("AWS_CA_BUNDLE", folder.resolve("none.pem").toString()));
    aws.http(List.of(URI.create("http://127.0.0.1"))).close();
    assertThatThrownBy(() -> aws.http(List.of(URI.create("https://127.0.0.1"))))
        .hasMessageContainingAll("none.pem", "AWS_CA_BUNDLE");
  }
}
