package dev.ordinal.agent.runtime;

import com.google.common.io.Files;
import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Sandbox;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The agent's part of a share's {@link Sandbox}. The manager has set all that needs no engine. */
final class DockerSandboxes {
  private DockerSandboxes() {}

  /** Whether the engine that describes itself so has the limits of a sandbox. It ignores others. */
  static boolean arePossibleIn(JsonNode info) {
    return info.path("PidsLimit").asBoolean(false) && info.path("MemoryLimit").asBoolean(false);
  }

  /** Returns the capabilities for its runtimes. */
  static Stream<Attribute> runtimesOf(JsonNode info) {
    return info.path("Runtimes").propertyNames().stream()
        .filter(Sandbox::isRuntime)
        .map(name -> Attribute.of(Capabilities.runtime(name), null));
  }

  /**
   * Changes the request that creates a container. For each {@code VOLUME} of an image, Docker would
   * create a writable folder of any size on the machine's disk, even with a read-only root.
   */
  static void boundVolumes(
      ObjectNode request, PayloadMessage.OfContainer container, Sandbox sandbox, Engine engine)
      throws StartFailed, InterruptedException {
    String name = request.required("Image").asString();
    JsonNode image =
        engine
            .image(name)
            .orElseThrow(() -> StartFailed.here("the image %s was removed".formatted(name)));
    request.put("Image", image.required("Id").asString()); // A pull may move the name meanwhile.
    Set<String> mounted =
        container.mountPoints().stream()
            .map(each -> Files.simplifyPath(each.containerPath()))
            .collect(Collectors.toSet());
    ObjectNode folders = request.withObject("/HostConfig/Tmpfs");
    for (String volume : image.at("/Config/Volumes").propertyNames()) {
      String path = Files.simplifyPath(volume);
      if (!volume.startsWith("/")) {
        throw StartFailed.because(
            "a sandbox cannot bound the VOLUME '%s' of the image; give it an absolute path"
                .formatted(volume));
      } else if (!mounted.contains(path)) {
        folders.putIfAbsent(path, folders.stringNode(sandbox.folderOptions()));
      }
    }
  }
}
