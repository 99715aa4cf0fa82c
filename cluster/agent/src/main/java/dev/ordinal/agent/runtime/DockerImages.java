package dev.ordinal.agent.runtime;

import com.github.dockerjava.transport.DockerHttpClient.Request;
import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Gets images into the engine. */
final class DockerImages {
  static final Duration SILENCE_MAX = Duration.ofMinutes(2);

  private static final Logger LOG = LoggerFactory.getLogger(DockerImages.class);

  /** A pull may wait this long behind others that move. */
  private static final Duration QUEUED_MAX = Duration.ofMinutes(30);

  static final String FAILURE = "CannotPullContainerError: ";

  private final Engine engine;
  private final DockerLogins logins;
  private final ImagePull when;
  private final PulledImages pulled;
  private final Duration silenceMax;

  /** When any pull last moved bytes. Docker lets a pull wait in silence while others download. */
  private volatile long movedNanos = System.nanoTime();

  /**
   * @param file lists the images that were pulled
   * @param silenceMax how long a pull may make no progress
   */
  DockerImages(Engine engine, DockerLogins logins, ImagePull when, Path file, Duration silenceMax) {
    this.engine = engine;
    this.logins = logins;
    this.when = when;
    this.pulled = new PulledImages(engine, file);
    this.silenceMax = silenceMax;
  }

  /**
   * Returns when the engine has the container's image, which stays until {@link #release}.
   *
   * @return a warning if the pull has failed, so that the image may be outdated
   */
  Optional<String> provide(String task, PayloadMessage.OfContainer container)
      throws StartFailed, InterruptedException {
    return provide(task, container, Optional.empty(), CachedImages.ALLOWED);
  }

  /**
   * The same with the digest that the task's deployment keeps, if there is one. An image that no
   * registry has runs as it is on this machine.
   */
  Optional<String> provide(
      String task,
      PayloadMessage.OfContainer container,
      Optional<String> digest,
      CachedImages cached)
      throws StartFailed, InterruptedException {
    try {
      return digest.isEmpty()
          ? provideNamed(task, container.image(), container, cached)
          : providePinned(task, container, digest.get(), cached);
    } catch (Engine.Unanswered hung) {
      throw new StartFailed(FAILURE + hung.getMessage(), MachineFault.INSTANCE);
    }
  }

  private Optional<String> providePinned(
      String task, PayloadMessage.OfContainer container, String digest, CachedImages cached)
      throws StartFailed, InterruptedException {
    String image = container.image();
    try {
      return provideNamed(task, ImageNames.pinned(image, digest), container, cached);
    } catch (StartFailed missing) {
      pulled.hold(task, ImageNames.tagged(image));
      // With the image store of containerd, an image that was built here has a digest too.
      boolean isLocal =
          isCached(image)
              && (when == ImagePull.NEVER
                  || digest(image, image) == null
                  || (missing.fault() == null
                      && pull(ImageNames.tagged(image), container)
                          .filter(failure -> failure.fault() == null)
                          .isPresent()));
      if (!isLocal) {
        throw missing;
      }
      String cause = "the deployment's digest cannot be pulled: " + digest;
      return Optional.of(
          mayBeOutdated(image, container)
              ? cached.fallBack(cause, missing.fault())
              : Container.CACHED_IMAGE + cause);
    }
  }

  /** Returns the name of the image that was provided. */
  String choose(String image, Optional<String> digest) throws InterruptedException {
    String pinned = digest.map(each -> ImageNames.pinned(image, each)).orElse(image);
    return digest.isPresent() && !isCached(pinned) ? image : pinned;
  }

  private Optional<String> provideNamed(
      String task, String image, PayloadMessage.OfContainer container, CachedImages cached)
      throws StartFailed, InterruptedException {
    String tagged = ImageNames.tagged(image);
    pulled.hold(task, tagged);
    if (when != ImagePull.ALWAYS && isCached(image)) {
      return Optional.empty();
    }
    if (when == ImagePull.NEVER) {
      throw new StartFailed(
          FAILURE + "Docker lacks %s, and the agent has --image-pull never".formatted(image));
    }
    Optional<PullFailure> failure = pull(tagged, container);
    if (failure.filter(PullFailure::lacksSpace).isPresent()) {
      pulled.reclaim(() -> true);
      failure = pull(tagged, container);
    }
    if (failure.isEmpty()) {
      return Optional.empty();
    }
    String cause = failure.get().cause();
    if (!isCached(image)) {
      throw new StartFailed(FAILURE + cause, failure.get().fault());
    }
    String warning =
        mayBeOutdated(image, container)
            ? cached.fallBack(cause, failure.get().fault())
            : Container.CACHED_IMAGE + "the pull failed: " + cause;
    LOG.atWarn()
        .addKeyValue("image", image)
        .addKeyValue("cause", cause)
        .log("a pull failed; using the cached image");
    return Optional.of(warning);
  }

  /**
   * Whether a cached image stands for a tag of a registry, and was not built here. The image store
   * of containerd gives every image its ID as its digest, so that proves nothing.
   */
  private boolean mayBeOutdated(String image, PayloadMessage.OfContainer container)
      throws InterruptedException {
    if (image.contains("@")) {
      return false;
    }
    String digest = digest(image, image);
    String id = engine.imageId(image).orElse("");
    return container.registryAuthentication() != null
        || (digest != null && (!digest.equals(id) || pulled.has(id)));
  }

  /** Returns why it failed. A public image is pulled even if the logins cannot be read. */
  private Optional<PullFailure> pull(String image, PayloadMessage.OfContainer container)
      throws InterruptedException {
    Map<String, String> login = Map.of();
    String remark = "";
    try {
      login = login(container);
    } catch (IOException unreadable) {
      remark = " (no login: %s)".formatted(unreadable.getMessage());
    }
    try {
      Optional<String> before = engine.imageId(image);
      create(
          Request.builder()
              .path("/images/create?fromImage=" + Engine.escape(image))
              .putHeader(
                  "X-Registry-Auth",
                  Base64.getUrlEncoder()
                      .encodeToString(JsonMapper.shared().writeValueAsBytes(login))));
      pulled.add(image, before);
      return Optional.empty();
    } catch (Engine.Refused refused) {
      PullFailure failure = PullFailure.of(refused);
      return Optional.of(new PullFailure(failure.cause() + remark, failure.fault()));
    } catch (TimeoutException stuck) {
      MachineFault fault =
          engine.check().isPresent() ? MachineFault.INSTANCE : MachineFault.REGISTRY;
      return Optional.of(new PullFailure(stuck.getMessage() + remark, fault));
    }
  }

  /** Call it when the task has ended. */
  void release(String task) {
    pulled.release(task);
  }

  /** Removes unused images, unless the agent could not pull them again. */
  void sweep(Instant now) throws InterruptedException {
    if (when != ImagePull.NEVER) {
      pulled.sweep(now);
    }
  }

  /** Removes unused images at once while the disk is short, on the same condition. */
  void reclaim(BooleanSupplier isShort) throws InterruptedException {
    if (when != ImagePull.NEVER && isShort.getAsBoolean()) {
      pulled.reclaim(isShort);
    }
  }

  /** The task's credentials, or else those of {@code docker login}. */
  private Map<String, String> login(PayloadMessage.OfContainer container)
      throws IOException, InterruptedException {
    PayloadMessage.RegistryAuthentication given = container.registryAuthentication();
    return given == null
        ? logins.of(container.image())
        : Map.of("username", given.username(), "password", given.password());
  }

  /** Provides the {@link PauseImage} for a task. */
  void providePause(String architecture) throws StartFailed, InterruptedException {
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
      provide(image.get());
    } catch (Engine.Refused refused) {
      throw StartFailed.because(PauseImage.NAME + " cannot be imported: " + refused.getMessage());
    }
  }

  /** Imports the image, unless the engine has it. */
  synchronized void provide(PauseImage image) throws Engine.Refused, InterruptedException {
    if (isCached(PauseImage.NAME)) {
      return;
    }
    try {
      create(
          Request.builder()
              .path("/images/create?fromSrc=-&repo=" + Engine.escape(PauseImage.NAME))
              .bodyBytes(image.archive()));
    } catch (TimeoutException stuck) {
      throw new Engine.Refused(0, String.valueOf(stuck.getMessage()));
    }
  }

  /** The digest of an image in the repository of this name; null: it did not come from there. */
  @Nullable String digest(String imageId, String name) throws InterruptedException {
    List<String> known =
        engine.image(imageId).stream()
            .flatMap(image -> image.path("RepoDigests").valueStream())
            .map(JsonNode::asString)
            .toList();
    return ImageNames.digest(name, known).orElse(null);
  }

  private boolean isCached(String image) throws InterruptedException {
    return engine.imageId(image).isPresent();
  }

  /** Cancels the request if it stalls. */
  private void create(Request.Builder builder)
      throws Engine.Refused, TimeoutException, InterruptedException {
    Request request = builder.method(Request.Method.POST).build();
    AtomicLong heardNanos = new AtomicLong(System.nanoTime());
    FutureTask<Boolean> call =
        new FutureTask<>(() ->
            engine.stream(request, response -> readProgress(Engine.lines(response), heardNanos)));
    Thread.startVirtualThread(call);
    try {
      while (!awaitEnd(call, silenceMax.minus(silence(heardNanos.get())))) {
        if (silence(heardNanos.get()).compareTo(silenceMax) >= 0) {
          throw new TimeoutException(
              "the pull made no progress for %d seconds".formatted(silenceMax.toSeconds()));
        }
      }
    } finally {
      call.cancel(true);
    }
  }

  private Duration silence(long heardNanos) {
    long now = System.nanoTime();
    long own = now - heardNanos;
    return Duration.ofNanos(Math.max(Math.min(own, now - movedNanos), own - QUEUED_MAX.toNanos()));
  }

  private static boolean awaitEnd(Future<Boolean> call, Duration time)
      throws Engine.Refused, InterruptedException {
    try {
      return call.get(time.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException goesOn) {
      return false;
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof Engine.Refused refused) {
        throw refused;
      }
      throw new IllegalStateException(failed);
    }
  }

  /** The status is 200 before the work is done, so an error comes as a line of the progress. */
  private boolean readProgress(BufferedReader lines, AtomicLong heardNanos)
      throws IOException, Engine.Refused {
    PullProgress pull = new PullProgress();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      JsonNode progress = JsonMapper.shared().readTree(line);
      switch (pull.read(progress)) {
        case NONE -> {}
        case STEP -> heardNanos.set(System.nanoTime());
        case BYTES -> {
          movedNanos = System.nanoTime();
          heardNanos.set(movedNanos);
        }
      }
      JsonNode error = progress.path("errorDetail");
      if (error.isObject()) {
        throw new Engine.Refused(0, error.path("message").asString(""));
      }
    }
    return true;
  }
}
