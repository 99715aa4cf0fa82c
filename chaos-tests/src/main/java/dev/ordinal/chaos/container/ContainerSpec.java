package dev.ordinal.chaos.container;

import dev.ordinal.chaos.cluster.Processors;
import java.util.Map;

/**
 * What a container is made with, and can only change by being made anew.
 *
 * @param image its name
 * @param ip its address in the network of the containers
 * @param environment variables, by name
 */
record ContainerSpec(
    String image, String ip, Map<String, String> environment, Processors processors) {
  ContainerSpec {
    environment = Map.copyOf(environment);
  }

  ContainerSpec of(String otherImage) {
    return new ContainerSpec(otherImage, ip, environment, processors);
  }

  ContainerSpec at(String otherIp) {
    return new ContainerSpec(image, otherIp, environment, processors);
  }

  ContainerSpec in(Map<String, String> otherEnvironment) {
    return new ContainerSpec(image, ip, otherEnvironment, processors);
  }
}
