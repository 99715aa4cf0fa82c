package dev.ordinal.batch.aws;

import com.fasterxml.jackson.annotation.JsonAlias;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.model.EcsException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Holds the nodes of a job definition, or their overrides. */
record NodeSettings(
    @Nullable Integer numNodes,
    @Nullable Integer mainNode,
    @JsonAlias("nodePropertyOverrides") List<NodeRange> nodeRangeProperties) {
  static final NodeSettings NONE = new NodeSettings(null, null, List.of());
  private static final Pattern TARGET = Pattern.compile("(\\d{0,5})(?::(\\d{0,5}))?");

  NodeSettings {
    nodeRangeProperties = ApiRequest.orEmpty(nodeRangeProperties);
  }

  record NodeRange(
      @Nullable String targetNodes, @JsonAlias("containerOverrides") ContainerSettings container) {
    NodeRange {
      container = Objects.requireNonNullElse(container, ContainerSettings.NONE);
    }

    private boolean encloses(NodeRange other) {
      return IntStream.range(0, JobRequest.GANG_MAX).filter(other::has).allMatch(this::has);
    }

    private boolean has(int rank) {
      Matcher ends = TARGET.matcher(ApiRequest.given(targetNodes, "targetNodes"));
      if (!ends.matches()) {
        throw EcsException.client("targetNodes is like 0, 1:3 or 1:, not '%s'.", targetNodes);
      }
      String last = Objects.requireNonNullElse(ends.group(2), ends.group(1));
      return rank >= Integer.parseInt("0" + ends.group(1))
          && (last.isEmpty() || rank <= Integer.parseInt(last));
    }
  }

  /** Returns the settings of each rank, or throws why they cannot be a gang. */
  List<ContainerSettings> ranks(NodeSettings overrides) {
    int count =
        Objects.requireNonNullElse(overrides.numNodes, ApiRequest.given(numNodes, "numNodes"));
    if (count < 1 || count > JobRequest.GANG_MAX) {
      throw EcsException.client("numNodes is 1 to %d, not %d.", JobRequest.GANG_MAX, count);
    } else if (mainNode != null && mainNode != 0) {
      throw EcsException.client("mainNode must be 0, not %d.", mainNode);
    }
    for (NodeRange range : overrides.nodeRangeProperties) {
      if (IntStream.range(0, count).noneMatch(range::has)) {
        throw EcsException.client(
            "A job of %d nodes has no targetNodes %s.", count, range.targetNodes);
      }
    }
    List<ContainerSettings> ranks =
        IntStream.range(0, count)
            .mapToObj(
                rank -> overrides.covering(rank).reduce(defined(rank), ContainerSettings::then))
            .toList();
    if (ranks.stream().map(ContainerSettings::size).distinct().count() > 1) {
      throw EcsException.client(
          "All nodes of a job need the same resources. Give each the largest.");
    }
    return ranks;
  }

  /** Returns the settings of the innermost range with this rank, or else of the last. */
  private ContainerSettings defined(int rank) {
    return nodeRangeProperties.stream()
        .filter(range -> range.has(rank))
        .reduce((earlier, later) ->
            later.encloses(earlier) && !earlier.encloses(later) ? earlier : later)
        .map(NodeRange::container)
        .orElseThrow(() ->
            EcsException.client("No targetNodes of the job definition include node %d.", rank));
  }

  private Stream<ContainerSettings> covering(int rank) {
    return nodeRangeProperties.stream().filter(range -> range.has(rank)).map(NodeRange::container);
  }
}
