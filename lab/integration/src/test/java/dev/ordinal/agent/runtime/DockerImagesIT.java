package dev.ordinal.agent.runtime;

import static dev.ordinal.agent.testing.TestEngine.docker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.agent.testing.SamplePayloads;
import dev.ordinal.agent.testing.TestEngine;
import dev.ordinal.agent.testing.TestRegistry;
import dev.ordinal.manager.model.ContainerWarnings;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("docker")
class DockerImagesIT {
  @TempDir private Path folder;
  @AutoClose private final TestEngine share = new TestEngine();
  @AutoClose private final Engine engine = new Engine();

  private DockerImages images(String file, Duration silenceMax) {
    return new DockerImages(
        engine, DockerLogins.ofThisUser(), ImagePull.ALWAYS, folder.resolve(file), silenceMax);
  }

  private static PayloadMessage.OfContainer container(String image) {
    return container(image, "pw");
  }

  private static PayloadMessage.OfContainer container(String image, String password) {
    String fields =
        "{'image': '%s', 'registryAuthentication': {'username': 'me', 'password': '%s'}}"
            .formatted(image, password);
    return SamplePayloads.task("id", "{}", SamplePayloads.container(fields))
        .containers()
        .getFirst();
  }

  private static PayloadMessage.OfContainer anonymous(String image) {
    String fields = "{'image': '%s'}".formatted(image);
    return SamplePayloads.task("id", "{}", SamplePayloads.container(fields))
        .containers()
        .getFirst();
  }

  @Test
  void aStalledPullFailsOrGivesWayToTheCachedImage() throws Exception {
    try (ServerSocket mute = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      String image = "127.0.0.1:%d/app".formatted(mute.getLocalPort());
      DockerImages images = images("images", Duration.ofSeconds(1));
      assertThatThrownBy(() -> images.provide("task", container(image)))
          .hasMessageStartingWith("CannotPullContainerError: the pull made no progress");
      docker("tag", TestEngine.IMAGE, image);
      try {
        images.provide("task", container(image));
      } finally {
        docker("rmi", image);
      }
    }
  }

  @Test
  void aRefusedLoginPassesOffNoOldImageAsTheNewOne() throws Exception {
    try (TestRegistry registry = new TestRegistry()) {
      DockerImages images = images("images", DockerImages.SILENCE_MAX);
      String digest = registry.push(1);
      String id = pull(images, "task", registry.image());
      registry.push(2);
      PayloadMessage.OfContainer refused = container(registry.image(), "old");
      Optional<String> none = Optional.empty();

      assertThatThrownBy(() -> images.provide("task", refused, none, CachedImages.REFUSED))
          .hasMessageStartingWith("CannotPullContainerError: ");
      assertThat(
              images
                  .provide("task", anonymous(registry.image()), none, CachedImages.ALLOWED)
                  .orElseThrow())
          .startsWith(ContainerWarnings.OUTDATED);
      assertThat(
              images.provide("task", refused, Optional.of(digest), CachedImages.REFUSED).orElse(""))
          .as("a digest names one image")
          .doesNotStartWith(ContainerWarnings.OUTDATED);

      String built = registry.image() + "-built";
      docker("tag", TestEngine.IMAGE, built);
      assertThat(images.provide("task", anonymous(built), none, CachedImages.REFUSED).orElseThrow())
          .as("no registry has it")
          .doesNotStartWith(ContainerWarnings.OUTDATED);
      docker("rmi", built);
      docker("rmi", "--force", id);
    }
  }

  private String pull(DockerImages images, String task, String image) throws Exception {
    images.provide(task, container(image));
    return engine.imageId(image).orElseThrow();
  }

  private static void sweepForHours(DockerImages images) throws InterruptedException {
    images.sweep(Instant.EPOCH);
    images.sweep(Instant.EPOCH.plus(PulledImages.UNUSED_MAX));
  }

  @Test
  void onlyItsOwnUnusedImagesAreRemovedAlsoByTheNextAgent() throws Exception {
    try (TestRegistry registry = new TestRegistry()) {
      DockerImages first = images("images", DockerImages.SILENCE_MAX);
      String name = registry.image();
      registry.push(11);
      String foreign = pull(images("other", DockerImages.SILENCE_MAX), "task", name + "1");
      pull(first, "task", name + "1");
      registry.push(12);
      String used = pull(first, "task", name + "2");
      docker("create", "--name", share.name(), used);
      registry.push(13);
      String tagged = pull(first, "task", name);
      docker("tag", tagged, share.name());
      registry.push(14);
      String replaced = pull(first, "task", name);
      registry.push(15);
      String unused = pull(first, "task", name + "3");
      registry.push(16);
      DockerImages next = images("images", DockerImages.SILENCE_MAX);
      String awaited = pull(next, "waiting", name);

      next.sweep(Instant.EPOCH);
      assertThat(engine.imageId(unused)).as("not unused for long").isPresent();
      sweepForHours(next);
      assertThat(docker("images", "--quiet", "--no-trunc"))
          .contains(foreign, used, tagged, awaited)
          .doesNotContain(replaced, unused);

      next.release("waiting");
      docker("rm", share.name());
      sweepForHours(next);
      assertThat(docker("images", "--quiet", "--no-trunc")).doesNotContain(used, awaited);
      docker("rmi", foreign, share.name());
    }
  }
}
