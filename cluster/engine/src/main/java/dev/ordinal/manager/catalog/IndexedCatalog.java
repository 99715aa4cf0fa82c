package dev.ordinal.manager.catalog;

import dev.ordinal.client.ReadView;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.scheduler.chain.Fleet;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/** A catalog that answers from the indexes. */
class IndexedCatalog extends Catalog {
  private final TreePMap<String, ClusterIndex> clusters;

  IndexedCatalog(ReadView view, Documents documents, TreePMap<String, ClusterIndex> clusters) {
    super(view, documents);
    this.clusters = clusters;
  }

  TreePMap<String, ClusterIndex> indexes() {
    return clusters;
  }

  ClusterIndex index(String cluster) {
    return clusters.getOrDefault(cluster, ClusterIndex.EMPTY);
  }

  @Override
  public Optional<InstanceState> instanceState(String cluster, String instance) {
    return Optional.ofNullable(index(cluster).instances().get(instance))
        .map(ClusterIndex.Entry::state);
  }

  @Override
  public Optional<ContainerInstance> instance(String cluster, String instance) {
    return instanceState(cluster, instance)
        .map(InstanceState::instance)
        .or(() -> super.instance(cluster, instance));
  }

  @Override
  public Stream<InstanceState> instanceStatesFrom(String cluster, String first) {
    return index(cluster).instances().tailMap(first, true).values().stream()
        .map(ClusterIndex.Entry::state);
  }

  @Override
  public Fleet fleet(String cluster) {
    return index(cluster).fleet();
  }

  @Override
  public InstanceRoster roster(String cluster) {
    return index(cluster).roster();
  }

  @Override
  NavigableMap<String, TaskGroup> taskGroups(String cluster) {
    return index(cluster).groups();
  }
}
