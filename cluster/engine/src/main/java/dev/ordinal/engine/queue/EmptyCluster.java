package dev.ordinal.engine.queue;

import com.google.common.base.Suppliers;
import com.google.common.collect.Iterators;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceScans;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gang;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A cluster as it would be without any task, and with every instance active and connected. Work
 * that does not fit here waits in vain, unless instances join.
 */
public final class EmptyCluster {
  private final Resources capacity;
  private final Supplier<List<Instance>> instances;
  private final Map<Request, Optional<WaitReason>> known = new HashMap<>();

  private record Request(Need need, Rules rules, int together) {}

  public EmptyCluster(Catalog seen, String cluster) {
    this(
        seen.instanceStatesFrom(cluster, "")
            .filter(state -> state.instance().isRegistered())
            .toList());
  }

  private EmptyCluster(List<InstanceState> states) {
    this.capacity =
        states.stream()
            .map(state -> Resources.of(state.instance()))
            .reduce(Resources.NONE, Resources::plus);
    this.instances = Suppliers.memoize(() -> states.stream().map(EmptyCluster::emptied).toList());
  }

  /** Answers like {@link #whyNot}, but reads the instances only until the tasks fit. */
  public static Optional<WaitReason> probe(
      Catalog seen, String cluster, Need need, Rules rules, int together) {
    Iterator<InstanceState> rest = InstanceScans.records(seen, cluster).iterator();
    List<InstanceState> read = new ArrayList<>();
    Optional<WaitReason> why;
    do {
      Iterators.addAll(read, Iterators.limit(rest, read.size() + together));
      why = new EmptyCluster(read).whyNot(need, rules, together);
    } while (why.isPresent() && rest.hasNext());
    return why;
  }

  public Resources capacity() {
    return capacity;
  }

  public List<Instance> instances() {
    return instances.get();
  }

  private static Instance emptied(InstanceState state) {
    ContainerInstance machine = state.instance();
    Instance now = state.forPlacement();
    Instance.Agent agent = now.agent();
    return new Instance(
        now.id(),
        true,
        new Instance.Agent(
            true,
            agent.version(),
            agent.ec2InstanceId(),
            agent.registeredAtMillis(),
            agent.runsContainers()),
        new Free(
            machine.registered(Resource.CPU),
            machine.registered(Resource.MEMORY),
            Collections.emptySortedSet(),
            machine.gpuIds().size()),
        now.attributes(),
        Collections.emptySortedMap());
  }

  /** Says why this many tasks do not fit at once. Empty if they do, or if there is no instance. */
  public Optional<WaitReason> whyNot(Need need, Rules rules, int together) {
    return instances().isEmpty()
        ? Optional.empty()
        : known.computeIfAbsent(new Request(need, rules, together), this::whyNot);
  }

  private Optional<WaitReason> whyNot(Request request) {
    Need need = request.need();
    Rules all = request.rules();
    // A constraint on other tasks may come true.
    Rules rules =
        new Rules(
            all.group(),
            all.queries().stream().filter(query -> !query.looksAtTasks()).toList(),
            all.distinctInstance(),
            List.of(),
            all.sameAttribute());
    Gang gang = new Gang(need, rules, request.together());
    return gang.fitsAmong(instances())
        ? Optional.empty()
        : Optional.of(new WaitReason.NeverFits(WaitReason.NoPlace.of(instances(), gang)));
  }
}
