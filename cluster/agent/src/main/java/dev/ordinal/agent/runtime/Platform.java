package dev.ordinal.agent.runtime;

import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import java.util.List;
import java.util.stream.Stream;

/** Adds the attributes that a task's {@code runtimePlatform} is matched against. */
final class Platform {
  private Platform() {}

  static List<Attribute> ofThisMachine(List<Attribute> capabilities) {
    return of("linux", System.getProperty("os.arch"), capabilities);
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
