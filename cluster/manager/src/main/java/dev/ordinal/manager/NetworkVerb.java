package dev.ordinal.manager;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.common.base.Preconditions;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.PoolRow;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.inspect.MachineFindings;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.network.Cidr;
import dev.ordinal.manager.network.ClusterFeatures;
import dev.ordinal.manager.network.ClusterNetwork;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Switch;
import dev.ordinal.terminal.Table;
import dev.ordinal.terminal.Within;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster network}. */
@Command(
    name = "network",
    sortOptions = false,
    description = "Shows or sets the network in which tasks reach each other across machines.")
final class NetworkVerb extends ShowOrChangeVerb {
  @Parameters(
      arity = "0..1",
      paramLabel = "on|off",
      converter = Grammar.OnOff.class,
      description = "It applies to tasks that start from now on.")
  private @Nullable Switch setting;

  @Option(
      names = "--range",
      paramLabel = "CIDR",
      description =
          "Its addresses, with a /24 for each machine. Initially a free /14, such as"
              + " 10.200.0.0/14.")
  private @Nullable String range;

  @Within(min = 1, max = 65_535)
  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "The UDP port between machines. Initially 7789.")
  private @Nullable Integer port;

  @Within(min = 0, max = ClusterNetwork.MTU_MAX)
  @Option(
      names = "--mtu",
      paramLabel = "BYTES",
      converter = Grammar.Bytes.class,
      description = "The largest packet between tasks. Initially 0: each machine derives it.")
  private @Nullable Integer mtu;

  @Option(
      names = "--publish",
      paramLabel = "all|balancers",
      description =
          "Which ports of new awsvpc tasks without a public IP get a host port. Initially those"
              + " of load balancers.")
  private @Nullable String publish;

  @Mixin private JsonOption json = new JsonOption();

  private record Result(
      @JsonUnwrapped ClusterSettings.Network network,
      List<Member> instances,
      List<String> problems) {}

  private record Member(String instance, @Nullable String address, @Nullable Cidr subnet) {}

  private boolean hasOptions() {
    return range != null || port != null || mtu != null || publish != null;
  }

  @Override
  boolean changes() {
    return setting != null || hasOptions();
  }

  @Override
  int run(ClusterStore store, String cluster) {

    Preconditions.checkArgument(
        publish == null || publish.matches("all|balancers"),
        "--publish is all or balancers, not '%s'",
        publish);
    if (setting != null || hasOptions()) {
      store.update(draft -> change(draft, store.latest(), cluster));
    }
    Catalog seen = store.latest();
    FeatureRows.network(seen, cluster)
        .ifPresentOrElse(
            network -> print(seen, cluster, network),
            () ->
                json.printOr(
                    new Result(ClusterSettings.Network.OFF, List.of(), List.of()),
                    () -> out().println("network  off")));
    return 0;
  }

  /** Reads instances and services from {@code seen}, because they change all the time. */
  private void change(Draft draft, Catalog seen, String cluster) {
    ClusterFeatures features = FeatureRows.of(draft, cluster);
    ClusterNetwork before = features.network();
    if (before == null && setting != Switch.ON) {
      Preconditions.checkArgument(!hasOptions(), "the network is off; add the word on");
      return;
    }
    Cidr block =
        before != null && (range == null || Cidr.of(range).equals(before.range()))
            ? before.range()
            : newRange(draft, seen, cluster);
    ClusterNetwork base = Objects.requireNonNullElse(before, ClusterNetwork.in(block));
    Moment closedAt = setting == Switch.ON ? null : base.closedAt();
    if (setting == Switch.OFF && base.isOpen()) {
      List<String> users =
          seen.services(cluster)
              .filter(
                  each -> each.isActive() && FeatureRows.connects(seen, each).findAny().isPresent())
              .map(Service::serviceName)
              .toList();
      if (!users.isEmpty()) {
        throw EcsException.client(
            "Service Connect needs the network. First disable it in %s.", Phrases.some(users));
      }
      closedAt = draft.documents().now();
    }
    draft.put(
        FeatureRows.CLUSTERS,
        cluster,
        features.with(
            new ClusterNetwork(
                block,
                Objects.requireNonNullElse(port, base.port()),
                Objects.requireNonNullElse(mtu, base.mtu()),
                publish == null ? base.publishesAll() : publish.equals("all"),
                closedAt)));
  }

  private Cidr newRange(Draft draft, Catalog seen, String cluster) {
    List<Cidr> taken = new ArrayList<>(FeatureRows.takenRanges(draft, cluster));
    for (InstanceState state : seen.instanceStates(cluster)) {
      state.instance().address().flatMap(Cidr::parse).ifPresent(taken::add);
      if (!state.tasks().isEmpty()
          && FeatureRows.network(seen, cluster)
              .filter(FeatureRows.report(seen, cluster, state.id())::hasJoined)
              .isPresent()) {
        throw EcsException.client(
            "Tasks use the present range. Stop them, or turn the network off and replace them.");
      }
    }
    Cidr block =
        range != null
            ? Cidr.of(range)
            : ClusterNetwork.freeRange(taken)
                .orElseThrow(
                    () -> EcsException.client("No /14 of 10.0.0.0/8 is free. Give --range."));
    for (Cidr other : taken) {
      Preconditions.checkArgument(
          !block.overlaps(other),
          "%s overlaps %s of a machine or another cluster; choose another --range",
          block,
          other);
    }
    PoolRow.deleteAll(draft, cluster);
    return block;
  }

  private void print(Catalog seen, String cluster, ClusterNetwork network) {
    MachineFindings findings = new MachineFindings(seen, cluster);
    List<Member> members =
        findings.machines().stream()
            .map(state ->
                new Member(
                    state.id(),
                    state.instance().address().orElse(null),
                    FeatureRows.report(seen, cluster, state.id()).subnet()))
            .toList();
    Result result =
        new Result(ClusterSettings.Network.of(network), members, findings.aboutNetwork(_ -> true));
    json.printOr(result, () -> print(network, result));
  }

  private void print(ClusterNetwork network, Result result) {
    out()
        .printf(
            "network  %s%nrange    %s%nport     %d%nmtu      %s%npublish  %s%n",
            network.isOpen() ? "on" : "off for new tasks",
            network.range(),
            network.port(),
            network.mtu() == 0 ? "derived" : Integer.toString(network.mtu()),
            network.publishesAll() ? "all" : "balancers");
    Table table = new Table("instance", "address", "subnet");
    for (Member each : result.instances()) {
      table.row(
          IdCell.of(each.instance()),
          Objects.toString(each.address(), "-"),
          Objects.toString(each.subnet(), "-"));
    }
    out().printf("%n%s%n", table.text().stripTrailing());
    result.problems().forEach(sentence -> out().println(Printable.line(sentence)));
  }
}
