package dev.ordinal.blox.api;

import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.catalog.Changed;
import dev.ordinal.manager.catalog.Versioned;
import java.util.List;

/** The event streams of the cluster state service. */
public record StateStreams(ApiContext site) {
  private static final String TASKS = "/v1/stream/tasks";
  private static final String INSTANCES = "/v1/stream/instances";

  /** Whether {@code call} asks for a stream. */
  public boolean isMeant(Call call) {
    return call.method().equals("GET")
        && (call.path().equals(TASKS) || call.path().equals(INSTANCES));
  }

  /**
   * The order ID after which the stream begins. The requested version itself is included.
   *
   * @throws ApiException if the store does not have this version yet, or no longer
   */
  public long after(Call call) {
    call.checkFilters(List.of("entityVersion"));
    String version = call.parameter("entityVersion").orElse("");
    if (version.isEmpty()) {
      return site.store().current().order();
    } else if (!version.matches("\\d{1,18}")) {
      throw ApiException.invalid("entityVersion is a number, not '%s'", version);
    }
    long after = Math.max(0, Long.parseLong(version) - 1);
    if (!site.store().hasAllAfter(after)) {
      throw ApiException.invalid("Entity version is out of range: %s", version);
    }
    return after;
  }

  /** The lines for a change: one for each task or instance. */
  public List<String> lines(Call call, Changed changed) {
    return call.path().equals(TASKS)
        ? changed.tasks().stream()
            .map(task -> Call.JSON.write(Item.of(new Versioned<>(task, changed.order()))))
            .toList()
        : changed.instances().stream()
            .map(state -> Call.JSON.write(Item.of(state, site.realm())))
            .toList();
  }
}
