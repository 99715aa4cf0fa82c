package dev.ordinal.agent.runtime;

import com.google.common.base.Throwables;
import dev.ordinal.common.Host;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * The logins of {@code docker login}. They are read for each pull, because they expire.
 *
 * @param file Docker's {@code config.json}
 * @param searchPath where the credential helpers are
 */
record DockerLogins(Path file, String searchPath) {
  private static final String HUB = "docker.io";

  /** The name under which Docker stores the login for its hub. */
  private static final String HUB_SERVER = "https://index.docker.io/v1/";

  private static final Duration HELPER_MAX = Duration.ofSeconds(30);
  private static final int ANSWER_BYTES_MAX = 1 << 20;

  /** Those that the program {@code docker} would use in place of the agent. */
  static DockerLogins ofThisUser() {
    Path folder =
        variable("DOCKER_CONFIG")
            .map(Path::of)
            .orElseGet(() -> Path.of(System.getProperty("user.home"), ".docker"));
    return new DockerLogins(
        folder.resolve("config.json"), variable("PATH").orElse(HostPrograms.PATH));
  }

  private static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty());
  }

  /**
   * The fields of {@code X-Registry-Auth} for an image; none if there is no login.
   *
   * @throws IOException with a message that has no secret
   */
  Map<String, String> of(String image) throws IOException, InterruptedException {
    JsonNode config =
        Files.exists(file)
            ? parse(Files.readAllBytes(file), file.toString())
            : MissingNode.getInstance();
    String registry = registry(image);
    String helper =
        entry(config.path("credHelpers"), registry)
            .asString(config.path("credsStore").asString(""));
    Map<String, String> helped =
        helper.isEmpty()
            ? Map.of()
            : ask("docker-credential-" + helper, registry.equals(HUB) ? HUB_SERVER : registry);
    return helped.isEmpty() ? stored(entry(config.path("auths"), registry)) : helped;
  }

  private static String registry(String image) {
    String first = image.substring(0, Math.max(0, image.indexOf('/')));
    return first.contains(".") || first.contains(":") || first.equals("localhost")
        ? host(first)
        : HUB;
  }

  private static String host(String server) {
    String host = server.replaceFirst("^https?://", "").split("/", 2)[0];
    return host.equals("index." + HUB) ? HUB : host;
  }

  private static JsonNode entry(JsonNode byServer, String registry) {
    return byServer.has(registry)
        ? byServer.path(registry)
        : byServer
            .propertyStream()
            .filter(each -> host(each.getKey()).equals(registry))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse(MissingNode.getInstance());
  }

  private Map<String, String> stored(JsonNode entry) throws IOException {
    Map<String, String> login = new TreeMap<>();
    for (String field : List.of("username", "password", "identitytoken", "registrytoken")) {
      login.put(field, entry.path(field).asString(""));
    }
    try {
      String[] pair =
          new String(
                  Base64.getMimeDecoder().decode(entry.path("auth").asString("")),
                  StandardCharsets.UTF_8)
              .split(":", 2);
      if (pair.length == 2) {
        login.putAll(Map.of("username", pair[0], "password", pair[1]));
      }
    } catch (IllegalArgumentException malformed) {
      throw new IOException("an 'auth' in " + file + " is not Base64", malformed);
    }
    login.values().removeIf(String::isEmpty);
    return login;
  }

  /** A helper gets the agent's variables, and writes its errors to the agent's log. */
  private Map<String, String> ask(String helper, String server)
      throws IOException, InterruptedException {
    String program =
        HostPrograms.find(helper, searchPath, Path.of(""))
            .orElseThrow(() -> new IOException(helper + " is not on the agent's PATH"));
    Process process =
        new ProcessBuilder(program, "get").redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try {
      return TimeLimit.call(Host.system(), HELPER_MAX, () -> exchange(process, server));
    } catch (ExecutionException failed) {
      throw new IOException(helper + ": " + Throwables.getRootCause(failed).getMessage(), failed);
    } catch (TimeoutException hung) {
      throw new IOException(helper + ": " + hung.getMessage(), hung);
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  private static Map<String, String> exchange(Process helper, String server)
      throws IOException, InterruptedException {
    try (OutputStream input = helper.getOutputStream()) {
      input.write(server.getBytes(StandardCharsets.UTF_8));
    } catch (IOException unread) {
      // A helper with one login need not read the name.
    }
    byte[] answer = helper.getInputStream().readNBytes(ANSWER_BYTES_MAX);
    if (helper.waitFor() != 0) {
      if (new String(answer, StandardCharsets.UTF_8).contains("credentials not found")) {
        return Map.of();
      }
      throw new IOException("exit code " + helper.exitValue());
    }
    JsonNode found = parse(answer, "its answer");
    String user = found.path("Username").asString("");
    String secret = found.path("Secret").asString("");
    return user.equals("<token>")
        ? Map.of("identitytoken", secret)
        : Map.of("username", user, "password", secret);
  }

  private static JsonNode parse(byte[] json, String source) throws IOException {
    try {
      return JsonMapper.shared().readTree(json);
    } catch (JacksonException quotesSecrets) {
      throw new IOException(source + " is not valid JSON");
    }
  }
}
