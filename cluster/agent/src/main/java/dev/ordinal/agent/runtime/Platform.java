package dev.ordinal.agent.runtime;

import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Adds the attributes that a task's {@code runtimePlatform} is matched against, and the host. */
final class Platform {
  private Platform() {}

  static List<Attribute> ofThisMachine(List<Attribute> capabilities) {
    return of("linux", System.getProperty("os.arch"), capabilities);
  }

  /** Adds the name of this machine, without asking DNS. */
  static List<Attribute> withThisHost(List<Attribute> attributes) {
    try {
      return withHost(Files.readString(Path.of("/proc/sys/kernel/hostname")).strip(), attributes);
    } catch (IOException notLinux) {
      return attributes;
    }
  }

  /** Leaves out a name for which a manager would refuse the registration. */
  static List<Attribute> withHost(String name, List<Attribute> attributes) {
    return name.matches("[\\w.-]{1,128}")
        ? Stream.concat(attributes.stream(), Stream.of(Attribute.of(Capabilities.HOSTNAME, name)))
            .toList()
        : attributes;
  }

  static List<Attribute> of(String system, String architecture, List<Attribute> capabilities) {
    return Stream.concat(
            capabilities.stream(),
            Stream.of(
                Attribute.of(Capabilities.OS_TYPE, system),
                Capabilities.architecture(architecture)))
        .toList();
  }
}
