package dev.ordinal.manager.catalog;

import dev.ordinal.client.Change;
import dev.ordinal.client.Key;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.MirrorEvent;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.manager.catalog.Keys.InstanceName;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * The states of all instances, updated change by change. Each placement looks at all instances, but
 * few change in between.
 */
final class InstanceIndex implements Consumer<MirrorEvent> {
  private final Documents documents;
  private volatile Known known;

  /**
   * @param view the empty view before the first event
   */
  InstanceIndex(Documents documents, Mirror.View view) {
    this.documents = documents;
    this.known = new Known(view, TreePMap.empty());
  }

  /** A view, and the instances in it. */
  private record Known(Mirror.View view, TreePMap<InstanceName, InstanceState> states) {}

  /** The state up to the last event. */
  Catalog catalog() {
    return catalog(known.view());
  }

  /**
   * A state that includes {@code heard}, whose events were all handled here. Its order ID may be
   * higher than that of the last event if nothing changed in between.
   */
  Catalog catalog(Mirror.View heard) {
    Known now = known;
    boolean isNewer = now.view().order().isBefore(heard.order());
    return new Indexed(isNewer ? heard : now.view(), documents, now.states());
  }

  /** The state at {@code order}, or the latest one if that is not later. */
  Catalog catalogAt(OrdinalClient client, OrderId order) {
    Known now = known;
    if (!order.isBefore(now.view().order())) {
      return new Indexed(now.view(), documents, now.states());
    }
    PastView past = PastView.read(client, now.view(), order);
    return new Indexed(past, documents, updated(now.states(), past.changedKeys(), past).states());
  }

  @Override
  public void accept(MirrorEvent event) {
    known =
        switch (event) {
          case MirrorEvent.Loaded(Mirror.View view) ->
              updated(TreePMap.empty(), view.scan(Keys.INSTANCES.under()).map(Row::key), view);
          case MirrorEvent.Changed(Mirror.View view, var _, List<Change> changes) ->
              updated(known.states(), changes.stream().map(Change::key), view);
        };
  }

  /** Reads the instances again that the {@code changed} keys are about. */
  private Known updated(
      TreePMap<InstanceName, InstanceState> before, Stream<Key> changed, Mirror.View view) {
    Catalog catalog = new Catalog(view, documents);
    TreePMap<InstanceName, InstanceState> states = before;
    for (InstanceName name : Keys.instancesOf(changed)) {
      Optional<InstanceState> state = catalog.instanceState(name.cluster(), name.instance());
      states = state.isPresent() ? states.plus(name, state.get()) : states.minus(name);
    }
    return new Known(view, states);
  }

  /** A catalog with ready-made states of instances. */
  private static final class Indexed extends Catalog {
    private final TreePMap<InstanceName, InstanceState> states;

    Indexed(Mirror.View view, Documents documents, TreePMap<InstanceName, InstanceState> states) {
      super(view, documents);
      this.states = states;
    }

    @Override
    public Optional<InstanceState> instanceState(String cluster, String instance) {
      return Optional.ofNullable(states.get(new InstanceName(cluster, instance)));
    }

    @Override
    public List<InstanceState> instanceStates(String cluster) {
      InstanceName first = new InstanceName(cluster, "");
      InstanceName end = new InstanceName(cluster + '\0', "");
      return List.copyOf(states.subMap(first, end).values());
    }
  }
}
