package dev.ordinal.chaos.load;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.ordinal.chaos.history.SeenChange;
import dev.ordinal.chaos.history.SeenContent;
import dev.ordinal.chaos.history.SeenGuard;
import dev.ordinal.chaos.history.SeenTenure;
import dev.ordinal.chaos.history.Told;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A running {@link ClientDriver}. It answers each line of JSON with one line. Any failure is an
 * {@link IllegalStateException}.
 */
final class DriverProcess implements AutoCloseable {
  private static final long ANSWER_MINUTES_MAX = 5;
  private static final JsonMapper JSON = mapper();

  private final String program;
  private final Process process;

  /** Names the case of a sealed type in the field {@code type}. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
  private interface Tagged {}

  DriverProcess(ClientDriver driver) {
    this.program = driver.command().getFirst();
    ProcessBuilder builder = new ProcessBuilder(driver.command());
    // The user's certificates and tokens are for another store.
    builder.environment().keySet().removeIf(name -> name.startsWith("ORDINAL_"));
    try {
      this.process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    } catch (IOException failure) {
      throw new IllegalStateException(failure.getMessage(), failure);
    }
  }

  private static JsonMapper mapper() {
    JsonMapper.Builder builder = JsonMapper.builder();
    List.of(SeenChange.class, SeenContent.class, SeenGuard.class, SeenTenure.class, Told.class)
        .forEach(type ->
            builder.addMixIn(type, Tagged.class).registerSubtypes(type.getPermittedSubclasses()));
    return builder.build();
  }

  static <T> T as(Class<T> type, JsonNode json) {
    return JSON.treeToValue(json, type);
  }

  JsonNode ask(Map<String, ?> request) {
    CompletableFuture<Boolean> answered = new CompletableFuture<>();
    var _ =
        answered
            .orTimeout(ANSWER_MINUTES_MAX, TimeUnit.MINUTES)
            .exceptionally(_ -> process.toHandle().destroyForcibly());
    try {
      Writer input = process.outputWriter(StandardCharsets.UTF_8);
      input.write(JSON.writeValueAsString(request) + "\n");
      input.flush();
      String line = process.inputReader(StandardCharsets.UTF_8).readLine();
      if (line == null) {
        throw new IOException("its output has ended");
      }
      return JSON.readTree(line);
    } catch (IOException failure) {
      throw new IllegalStateException(
          program + " has failed or hung; see its messages above", failure);
    } finally {
      answered.complete(true);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
