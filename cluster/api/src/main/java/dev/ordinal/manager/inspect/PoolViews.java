package dev.ordinal.manager.inspect;

import dev.ordinal.engine.capacity.ClusterDemand;
import dev.ordinal.engine.capacity.Member;
import dev.ordinal.engine.capacity.PoolView;
import dev.ordinal.manager.capacity.MachinePool;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.capacity.PoolState;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.MachinePoolRows;
import dev.ordinal.manager.catalog.Placed;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.catalog.VolumeHomes;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.CapacityProvider;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.network.Provided;
import dev.ordinal.manager.placement.ImageRules;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.workload.Daemon;
import dev.ordinal.workload.Workloads;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads what {@link ScalePlanner} needs to know about a cluster. For one thread. */
public final class PoolViews {
  private static final String NEW = "new";

  private final Catalog seen;
  private final String cluster;
  private final Inspector inspector;

  /** By cluster. A machine stays in its own when the file of its pool names another. */
  private final Map<String, Uses> uses = new HashMap<>();

  /** What keeps machines: these tasks, and the data on the instances with these IDs. */
  private record Uses(Predicate<Placed> isWork, Set<String> homes) {}

  public PoolViews(Catalog seen, String cluster) {
    this.seen = seen;
    this.cluster = cluster;
    this.inspector = new Inspector(seen, seen.documents().now());
  }

  /** Leaves out the jobs of custom schedulers that do not run, as no machine would start them. */
  public ClusterDemand demand() {
    Set<Touched.Name> absent =
        JobWaits.PROVIDER
            .map(jobs -> jobs.withoutScheduler(seen).keySet())
            .map(Set::copyOf)
            .orElse(Set.of());
    return new ClusterDemand(
        new WaitingDemand(inspector, cluster)
            .tasks().stream()
                .filter(each ->
                    !absent.contains(
                        new Touched.Name(cluster, each.shape().entitlement().scheduler())))
                .toList(),
        seen.instanceStates(cluster).stream()
            .filter(each -> each.instance().isRegistered())
            .map(InstanceState::forPlacement)
            .toList(),
        ReservationRows.in(seen, cluster),
        Sharing.policy(seen, cluster),
        share -> Sharing.usage(seen, cluster, share));
  }

  /** Returns these pools in the order in which the cluster lists their providers. */
  public List<PoolView> of(List<PoolState> pools, Function<PoolMachine, Member> members) {
    List<String> providers =
        seen.cluster(cluster).filter(Cluster::isActive).isPresent()
            ? seen.settings(cluster).capacityProviders()
            : List.of();
    return pools.stream()
        .sorted(Comparator.comparingInt(state -> providers.indexOf(state.pool().provider())))
        .map(state -> {
          String provider = state.pool().provider();
          return new PoolView(
              state,
              seen.capacityProvider(provider)
                  .filter(_ -> providers.contains(provider))
                  .map(CapacityProvider::managedScaling)
                  .orElse(null),
              Versions.allow(seen, ClusterLevel.V0_10),
              fresh(state.pool()),
              MachinePoolRows.machines(seen, provider).stream().map(members).toList());
        })
        .toList();
  }

  /** Returns the stored pools, without the commands that run for them. */
  List<PoolView> stored() {
    return of(
        MachinePoolRows.of(seen, cluster),
        machine ->
            new Member(
                machine, sighting(seen, machine, Optional.ofNullable(machine.instance())), null));
  }

  /** Returns what {@code now} shows of a machine whose instance has this ID. */
  public Member.Sighting sighting(Catalog now, PoolMachine machine, Optional<String> instance) {
    Uses own =
        uses.computeIfAbsent(
            machine.cluster(),
            name ->
                new Uses(
                    new WaitingDemand(inspector, name).isWork(),
                    VolumeHomes.instances(seen, name)));
    boolean hasData =
        Stream.concat(instance.stream(), Stream.ofNullable(machine.instance()))
            .anyMatch(own.homes::contains);
    return instance
        .flatMap(id -> now.instanceState(machine.cluster(), id))
        .filter(state -> state.instance().isRegistered())
        .map(state ->
            new Member.Sighting(
                state.id(),
                state.instance().status() == ContainerInstance.Status.ACTIVE,
                state.agentConnected(),
                !state.tasks().isEmpty(),
                state.tasks().stream().anyMatch(own.isWork),
                hasData,
                !state.instance().quarantines().isEmpty()))
        .orElse(Member.Sighting.absent(hasData));
  }

  /** A new machine is taken to have the cluster's network and file systems. */
  private Instance fresh(MachinePool pool) {
    MachinePool.Size size = pool.size();
    List<Attribute> attributes =
        new ArrayList<>(
            size.runsContainers() ? Capabilities.ofDocker() : Capabilities.ofProcesses());
    size.attributes().forEach((name, value) -> attributes.add(Attribute.of(name, value)));
    attributes.add(Attribute.of(CapacityProvider.ATTRIBUTE, pool.provider()));
    attributes.add(Provided.ready(Provided.NETWORK));
    FeatureRows.of(seen, cluster)
        .fileSystems()
        .keySet()
        .forEach(id -> attributes.add(Provided.ready(Provided.fileSystem(id))));
    ContainerInstance machine =
        new ContainerInstance(
            NEW,
            NEW,
            ContainerInstance.Status.ACTIVE,
            null,
            List.of(
                Resource.amount(Resource.CPU, size.cpu()),
                Resource.amount(Resource.MEMORY, size.memory()),
                Resource.taken(
                    Resource.GPU,
                    IntStream.range(0, size.gpus()).mapToObj(Integer::toString).toList())),
            attributes,
            seen.documents().now(),
            null,
            null);
    Instance left =
        InstanceState.empty(cluster, NEW, size.runsContainers() ? machine : besideOthers(machine))
            .forPlacement();
    for (Daemon daemon : new Workloads(seen, cluster).daemons()) {
      if (Planner.obstacle(left, daemon.need(), daemon.rules()) == null) {
        left = left.with(daemon.need(), daemon.rules().group());
      }
    }
    return left;
  }

  private ContainerInstance besideOthers(ContainerInstance machine) {
    return ImageRules.marked(
        machine,
        seen.instanceStates(cluster).stream()
            .map(InstanceState::instance)
            .filter(each -> each.isRegistered() && Capabilities.runsContainers(each))
            .toList());
  }
}
