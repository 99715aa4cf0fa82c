package dev.ordinal.agent.runtime;

import com.github.dockerjava.api.model.AuthConfig;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Gets images into the engine. */
final class DockerImages {
  private static final Logger LOG = LoggerFactory.getLogger(DockerImages.class);
  private static final String FAILURE = "CannotPullContainerError: ";

  private final Engine engine;
  private final ImagePull when;

  DockerImages(Engine engine, ImagePull when) {
    this.engine = engine;
    this.when = when;
  }

  /** Returns when the engine has the container's image. */
  void provide(PayloadMessage.OfContainer container) throws StartFailed, InterruptedException {
    String image = container.image();
    if (when != ImagePull.ALWAYS && isCached(image)) {
      return;
    }
    if (when == ImagePull.NEVER) {
      throw new StartFailed(
          FAILURE + "Docker lacks %s, and the agent has --image-pull never".formatted(image));
    }
    // Without a tag or a digest, Docker would pull all tags.
    boolean isTagged = image.substring(image.lastIndexOf('/') + 1).contains(":");
    try {
      create(
          Request.builder()
              .path(
                  "/images/create?fromImage=" + Engine.escape(isTagged ? image : image + ":latest"))
              .putHeader("X-Registry-Auth", login(container)));
    } catch (Engine.Refused refused) {
      if (!isCached(image)) {
        throw new StartFailed(FAILURE + refused.getMessage());
      }
      LOG.atWarn()
          .addKeyValue("image", image)
          .addKeyValue("cause", refused.getMessage())
          .log("a pull failed; using the cached image");
    }
  }

  /** The task's credentials, or else those of {@code docker login}. */
  private String login(PayloadMessage.OfContainer container) {
    ObjectNode login = JsonMapper.shared().createObjectNode();
    PayloadMessage.RegistryAuthentication given = container.registryAuthentication();
    if (given != null) {
      login.put("username", given.username()).put("password", given.password());
    } else {
      AuthConfig stored = engine.login(container.image()).orElseGet(AuthConfig::new);
      login
          .put("username", stored.getUsername())
          .put("password", stored.getPassword())
          .put("identitytoken", stored.getIdentitytoken());
    }
    return Base64.getUrlEncoder().encodeToString(JsonMapper.shared().writeValueAsBytes(login));
  }

  /** Imports the {@link PauseImage}, unless the engine has it. */
  synchronized void providePause(String architecture) throws StartFailed, InterruptedException {
    if (isCached(PauseImage.NAME)) {
      return;
    }
    Optional<PauseImage> image = PauseImage.of(architecture);
    if (image.isEmpty()) {
      throw StartFailed.because(
          "networkMode awsvpc, pidMode and ipcMode task, and folders of EFS need x86_64 or aarch64;"
              + " this instance is "
              + architecture);
    }
    try {
      create(
          Request.builder()
              .path("/images/create?fromSrc=-&repo=" + Engine.escape(PauseImage.NAME))
              .bodyBytes(image.get().archive()));
    } catch (Engine.Refused refused) {
      throw StartFailed.because(PauseImage.NAME + " cannot be imported: " + refused.getMessage());
    }
  }

  /** The image's digest in its registry; null: it came from none. */
  @Nullable String digest(String imageId) throws InterruptedException {
    return engine
        .inspect("/images/" + imageId + "/json")
        .map(image -> image.path("RepoDigests").path(0).asString(""))
        .filter(digest -> digest.contains("@"))
        .map(digest -> digest.substring(digest.indexOf('@') + 1))
        .orElse(null);
  }

  private boolean isCached(String image) throws InterruptedException {
    try {
      JsonNode _ = engine.call(Request.Method.GET, "/images/" + Engine.escape(image) + "/json");
      return true;
    } catch (Engine.Refused missingOrInvalid) {
      return false;
    }
  }

  private void create(Request.Builder request) throws Engine.Refused, InterruptedException {
    engine.send(
        request.method(Request.Method.POST).build(),
        response -> readProgress(Engine.lines(response)));
  }

  /** The status is 200 before the work is done, so an error comes as a line of the progress. */
  private static boolean readProgress(BufferedReader lines) throws IOException, Engine.Refused {
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      JsonNode error = JsonMapper.shared().readTree(line).path("errorDetail");
      if (error.isObject()) {
        throw new Engine.Refused(0, error.path("message").asString(""));
      }
    }
    return true;
  }
}
