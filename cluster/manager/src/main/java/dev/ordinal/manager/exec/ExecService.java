package dev.ordinal.manager.exec;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import dev.ordinal.client.Outcome;
import dev.ordinal.common.Printable;
import dev.ordinal.common.TaskIdentity;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.agents.AgentChannels;
import dev.ordinal.manager.agents.Caller;
import dev.ordinal.manager.agents.CallerService;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.catalog.ChangeRecord;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.catalog.TaskRoles;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ChannelRequest;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.inspect.TaskSelection;
import dev.ordinal.manager.keys.AccessKeys;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.protocol.ExecRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Decides whether a caller may run a command, writes the audit lines, and connects the agent. */
public final class ExecService implements CallerService {
  private static final Logger LOG = LoggerFactory.getLogger(ExecService.class);

  private final ClusterStore store;
  private final AgentChannels agents;
  private final AccessKeys keys;

  public ExecService(ClusterStore store, AgentChannels agents, AccessKeys keys) {
    this.store = store;
    this.agents = agents;
    this.keys = keys;
  }

  @Override
  public void serve(Caller caller, JsonNode body, MessageChannel channel)
      throws IOException, InterruptedException {
    ExecRequest asked = ChannelRequest.read(body, ExecRequest.class);
    ExecTarget target;
    Runnable requireRight;
    try {
      admit(caller, TaskSelection.clusterOf(asked.cluster(), asked.task()));
      // A task has no secret beside its token.
      if (caller.accessKey().filter(key -> TaskIdentity.subjectOf(key).isEmpty()).isPresent()) {
        KeyProof.demand(channel, keys.secret(caller.accessKey().get()), asked);
      }
      TaskSelection named = TaskSelection.of(store.current(), asked.cluster(), asked.task());
      target = ExecTarget.of(named, asked.container());
      requireRight = rightTo(caller, target.task());
      requireRight.run();
    } catch (EcsException | ChannelException refusal) {
      audit(caller, asked)
          .addKeyValue("reason", Printable.of(String.valueOf(refusal.getMessage())))
          .log("exec refused");
      throw refusal;
    }
    Task task = target.task();
    ExecRequest request =
        new ExecRequest(
            task.clusterName(),
            task.taskArn(),
            target.container(),
            asked.command(),
            asked.terminal());
    record(target);
    UUID session = UUID.randomUUID();
    long begun = System.nanoTime();
    audit(caller, request).addKeyValue("session", session).log("exec admitted");
    String outcome = "The manager is shutting down.";
    try (MessageChannel agent =
        agents.open(task.clusterName(), task.instanceId(), ExecRequest.KIND, request)) {
      outcome = "exit code " + new ExecRelay(requireRight, channel, agent).run();
    } catch (IOException | RuntimeException failure) {
      outcome = String.valueOf(failure.getMessage());
      throw failure;
    } finally {
      LOG.atInfo()
          .addKeyValue("session", session)
          .addKeyValue("seconds", Duration.ofNanos(System.nanoTime() - begun).toSeconds())
          .addKeyValue("outcome", Printable.of(outcome))
          .log("exec ended");
    }
  }

  private Runnable rightTo(Caller caller, Task task) {
    List<Tag> tags = store.latest().tags(ResourceName.of(task));
    Optional<String> role = TaskRoles.of(store.latest(), task);
    return () -> {
      Ownership owner = caller.in(task.clusterName());
      owner.requireShell(
          task,
          tags,
          () ->
              store
                  .latest()
                  .definition(task.taskDefinitionArn())
                  .orElseThrow(
                      () -> EcsException.client("Task %s has no definition any more.", task.id())));
      role.ifPresent(name -> owner.rights().require(ClusterRight.USE_ROLE, name));
      if (!owner.rights().has(ClusterRight.EXEC, task.clusterName())
          && Sandboxes.isOutside(store.latest(), task)) {
        throw new EcsException(
            EcsException.Kind.ACCESS_DENIED,
            "%s may not enter task %s, which is older than the sandbox of its share."
                + " Start a new one.",
            owner.rights().identity(),
            task.id());
      }
    };
  }

  /** The command may hold a secret, so it stays out. A full store must not keep an operator out. */
  private void record(ExecTarget target) {
    Task task = target.task();
    List<String> resources = List.of("task/" + task.id(), task.group().replaceFirst(":", "/"));
    Attribution.of(store.client())
        .map(request ->
            request.recordOf(ChangeRecord.Kind.SHELL, resources, "container " + target.container()))
        .map(store.client()::commit)
        .filter(outcome -> !(outcome instanceof Outcome.Committed))
        .ifPresent(outcome ->
            LOG.atWarn().addKeyValue("outcome", outcome).log("a shell has no record in the store"));
  }

  /**
   * Without access keys, only programs on this machine are admitted. The check of {@code Host}
   * refuses names that were pointed at loopback, and proxies that pass the header on.
   */
  static void admit(Caller caller, String cluster) {
    caller.in(cluster).requireSomeShell();
    boolean isLocal =
        caller.address().getAddress().isLoopbackAddress() && isLoopback(caller.host());
    if (caller.accessKey().isEmpty() && !isLocal) {
      throw new EcsException(
          EcsException.Kind.ACCESS_DENIED,
          "A manager without access keys runs commands only for callers on its own machine, at"
              + " 127.0.0.1 or localhost. Call it there, or start it with --access-key.");
    }
  }

  private static boolean isLoopback(String hostHeader) {
    try {
      String host = HostAndPort.fromString(hostHeader).getHost();
      return host.equalsIgnoreCase("localhost")
          || InetAddresses.forString(host).isLoopbackAddress();
    } catch (IllegalArgumentException anotherName) {
      return false;
    }
  }

  private static LoggingEventBuilder audit(Caller caller, ExecRequest request) {
    return LOG.atInfo()
        .addKeyValue("accessKey", Printable.of(caller.accessKey().orElse("none")))
        .addKeyValue("from", InetAddresses.toAddrString(caller.address().getAddress()))
        .addKeyValue("cluster", Printable.of(request.cluster()))
        .addKeyValue("task", Printable.of(request.task()))
        .addKeyValue("container", Printable.of(Objects.requireNonNullElse(request.container(), "")))
        .addKeyValue(
            "command", Printable.of(JsonMapper.shared().writeValueAsString(request.command())))
        .addKeyValue("terminal", request.terminal() != null);
  }
}
