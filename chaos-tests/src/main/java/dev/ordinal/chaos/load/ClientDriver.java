package dev.ordinal.chaos.load;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A program that does what {@link DrivenClient} asks, with a client in another language.
 *
 * @param words the option of {@code chaos} that chooses it
 */
public record ClientDriver(List<String> command, String words) {
  public ClientDriver {
    command = List.copyOf(command);
  }

  public static ClientDriver of(String program) {
    return new ClientDriver(List.of(program), "--driver " + program);
  }

  /** The driver python_load.py, in this interpreter. */
  public static ClientDriver python(String interpreter) {
    try (InputStream source =
        Objects.requireNonNull(ClientDriver.class.getResourceAsStream("python_load.py"))) {
      String script = new String(source.readAllBytes(), StandardCharsets.UTF_8);
      return new ClientDriver(List.of(interpreter, "-c", script), "--python " + interpreter);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Throws an {@link IllegalStateException} unless it starts and answers. */
  public void check() {
    try (DriverProcess process = new DriverProcess(this)) {
      process.ask(Map.of("verb", "check"));
    }
  }
}
