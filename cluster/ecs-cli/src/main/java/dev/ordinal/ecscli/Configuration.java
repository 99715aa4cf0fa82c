package dev.ordinal.ecscli;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.ordinal.common.TextFile;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.terminal.JsonInput;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import tools.jackson.databind.json.JsonMapper;

/** The settings that {@code configure} saves for later commands. */
record Configuration(
    @JsonProperty(required = true) String cluster, @JsonProperty(required = true) String endpoint) {

  static Configuration read(Path home, AwsEnvironment aws) throws IOException {
    Path file = file(home);
    if (!Files.exists(file)) {
      return new Configuration("default", aws.endpoint().orElse("http://127.0.0.1:7500"));
    }
    String text = TextFile.read(file);
    try {
      return JsonInput.read(text, Configuration.class);
    } catch (IllegalArgumentException damaged) {
      throw new IllegalArgumentException(
          "%s does not name a cluster and an endpoint (%s); delete it and run 'configure' again"
              .formatted(file, damaged.getMessage()),
          damaged);
    }
  }

  ClusterApi connect(AwsEnvironment aws) {
    return new ClusterApi(URI.create(endpoint), cluster, aws);
  }

  void write(Path home) throws IOException {
    Files.createDirectories(home);
    Path draft = home.resolve("config.json.new");
    Files.writeString(draft, JsonMapper.shared().writeValueAsString(this) + "\n");
    Files.move(draft, file(home), StandardCopyOption.REPLACE_EXISTING);
  }

  private static Path file(Path home) {
    return home.resolve("config.json");
  }
}
