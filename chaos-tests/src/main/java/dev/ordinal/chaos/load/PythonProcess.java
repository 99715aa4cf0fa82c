package dev.ordinal.chaos.load;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.ordinal.chaos.history.SeenChange;
import dev.ordinal.chaos.history.SeenContent;
import dev.ordinal.chaos.history.SeenGuard;
import dev.ordinal.chaos.history.SeenTenure;
import dev.ordinal.chaos.history.Told;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An interpreter that runs python_load.py. It answers each line of JSON with one line. Any failure
 * is an {@link IllegalStateException}.
 */
public final class PythonProcess implements AutoCloseable {
  private static final long ANSWER_MINUTES_MAX = 5;
  private static final JsonMapper JSON = mapper();

  private final String interpreter;
  private final Process process;

  /** Names the case of a sealed type in the field {@code type}. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
  private interface Tagged {}

  PythonProcess(String interpreter) {
    this.interpreter = interpreter;
    try (InputStream source =
        Objects.requireNonNull(PythonProcess.class.getResourceAsStream("python_load.py"))) {
      String script = new String(source.readAllBytes(), StandardCharsets.UTF_8);
      ProcessBuilder builder = new ProcessBuilder(interpreter, "-c", script);
      // The user's certificates and tokens are for another store.
      builder.environment().keySet().removeIf(name -> name.startsWith("ORDINAL_"));
      this.process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    } catch (IOException failure) {
      throw new IllegalStateException(failure.getMessage(), failure);
    }
  }

  /** Throws unless the interpreter starts, and has the package. */
  public static void check(String interpreter) {
    try (PythonProcess process = new PythonProcess(interpreter)) {
      process.ask(Map.of("verb", "check"));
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
          interpreter + " has failed or hung; see its messages above", failure);
    } finally {
      answered.complete(true);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
