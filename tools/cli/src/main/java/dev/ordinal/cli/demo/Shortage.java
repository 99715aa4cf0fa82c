package dev.ordinal.cli.demo;

import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.ResourceRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The fullest of the resources that waiting tasks ask for.
 *
 * @param percent how much of it is in use on all nodes together, rounded down
 */
record Shortage(String resource, int percent) {
  private record Resource(
      String name, ToLongFunction<NodeShape> offered, ToLongFunction<ResourceRequest> asked) {}

  /** Empty if no task waits for anything. */
  static Optional<Shortage> of(
      List<NodeShape> nodes, List<ResourceRequest> placed, List<ResourceRequest> waiting) {
    return Stream.of(
            new Resource("CPU", NodeShape::cpuMilli, ResourceRequest::cpuMilli),
            new Resource("memory", NodeShape::memoryMib, ResourceRequest::memoryMib),
            new Resource("GPU", NodeShape::gpuMilli, ResourceRequest::gpuTotalMilli))
        .filter(each -> waiting.stream().mapToLong(each.asked()).anyMatch(amount -> amount > 0))
        .map(each -> {
          double total = nodes.stream().mapToLong(each.offered()).asDoubleStream().sum();
          double used = placed.stream().mapToLong(each.asked()).asDoubleStream().sum();
          return new Shortage(each.name(), total == 0 ? 100 : (int) (100 * used / total));
        })
        .max(Comparator.comparingInt(Shortage::percent));
  }
}
