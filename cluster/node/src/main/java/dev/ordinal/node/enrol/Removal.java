package dev.ordinal.node.enrol;

import dev.ordinal.client.admin.MemberChange;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.SnapshotCatalog;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.history.ChangedResources;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Task;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.Administrators;
import dev.ordinal.node.registry.Machine;
import dev.ordinal.node.registry.MachineIdentity;
import dev.ordinal.node.registry.Machines;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/** Drains and removes a machine. Its row goes last, so any server can go on after a failure. */
record Removal(ServerAccess server, Machine machine) {
  private static final String LEAVES = Task.CUT_OFF + " because its machine leaves the cluster";

  /**
   * Does what can be done without waiting.
   *
   * @param force stops tasks instead of waiting for their replacements or their end
   * @param isAlive whether the machine is known to be up, so that its containers may still run
   */
  Messages.Progress advance(boolean force, boolean isAlive) throws InterruptedException {
    if (machine.role() == Role.SERVER) {
      var _ = server.client().admin().membership().tryOut(memberChange());
    }

    Optional<Instances.Instance> instance =
        Instances.of(new SnapshotCatalog(server.client().snapshot()), machine);
    if (instance.isPresent()) {
      Optional<String> obstacle = drain(instance.get(), force, isAlive);
      if (obstacle.isPresent()) {
        return new Messages.Progress(false, obstacle.get());
      }
    }
    if (machine.role() == Role.SERVER && mayStrandWorkers()) {
      return new Messages.Progress(false, "waiting until the workers know the other servers");
    }
    // Without its right, the agent cannot register again.
    server.grants().revoke(MachineIdentity.AGENT.of(machine.name())::equals);
    if (instance.isPresent()) {
      server.instances().deregister(instance.get());
    }
    if (machine.role() == Role.SERVER) {
      var _ = server.client().admin().membership().change(memberChange());
      server
          .grants()
          .revoke(identity ->
              identity.equals(MachineIdentity.SERVER.of(machine.name()))
                  || Administrators.isOf(machine.name(), identity));
    }
    server.machines().remove(machine, Instant.now());
    return new Messages.Progress(
        true, "removed the %s %s".formatted(machine.role(), machine.name()));
  }

  /** Removes a worker that is gone. Its tasks count as lost with it. */
  void ofAbsent() throws InterruptedException {
    // The first step may only drain it.
    if (advance(true, false).done()) {
      return;
    }
    if (!advance(true, false).done()) {
      throw EcsException.client("somebody activates the instance of %s again", machine.name());
    }
  }

  /** Returns what the removal must wait for. */
  private Optional<String> drain(Instances.Instance instance, boolean force, boolean isAlive)
      throws InterruptedException {
    if (!instance.draining()) {
      server.instances().drain(instance);
      return Optional.of("draining " + machine.name());
    } else if (instance.tasks() == 0 || (force && !isAlive)) {
      return Optional.empty();
    } else if (!instance.connected()) {
      return isAlive && !force
          ? Optional.of("the agent has tasks, but is not connected; run 'ordinal node start'")
          : Optional.empty();
    }
    if (force) {
      interruptTasks(instance);
    }
    String advice =
        force ? "stopping them" : "they must end or move elsewhere, unless you give --force";
    return Optional.of(
        "tasks left on %s: %d; %s".formatted(machine.name(), instance.tasks(), advice));
  }

  /** Stops some tasks in the machine's name, for a reason that uses up no retry. */
  private void interruptTasks(Instances.Instance instance) {
    int _ =
        new Attribution(
                server.client(),
                UUID.randomUUID().toString(),
                () -> MachineIdentity.AGENT.of(machine.name()),
                "node leave",
                ChangedResources::of)
            .serve(() ->
                new DirectStore(server.client())
                    .change(draft ->
                        draft.changeSome(
                            draft
                                .tasksOn(Attribution.inCluster(instance.cluster()), instance.id())
                                .stream()
                                .map(Versioned::value)
                                .filter(task -> !task.progress().isToStop())
                                .toList(),
                            (part, task) -> part.stop(instance.cluster(), task.id(), LEAVES))));
  }

  /** A worker that knows only the leaving server would never find the others. */
  private boolean mayStrandWorkers() {
    Duration known = Duration.between(server.folder().serversChanged(), Instant.now()).abs();
    return known.compareTo(Enrolment.PAUSE.multipliedBy(2)) < 0
        && server.folder().servers().contains(machine.endpoints())
        && Machines.all(server.client().snapshot()).stream()
            .anyMatch(each -> each.role() == Role.WORKER);
  }

  private MemberChange memberChange() {
    return Voters.removal(
        server.client().admin().membership().list().members(),
        Machines.replicas(server.client().snapshot()),
        machine.replica());
  }
}
