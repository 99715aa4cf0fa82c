package dev.ordinal.manager.agents;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.ManagerRow;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ChannelRequest;
import dev.ordinal.manager.channel.LiveUse;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.channel.TaskUsage;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** Opens channels to agents: directly, or through the manager that an agent is connected to. */
public final class AgentChannels {
  private static final String RELAY = "relay";

  /** Full windows and their buffers take a quarter of the heap at most. */
  private static final int CHANNELS_MAX =
      Math.clamp(
          Runtime.getRuntime().maxMemory() / 4 / (2 * MessageChannel.WINDOW_BYTES), 128, 4_096);

  private final ClusterStore store;
  private final AgentSessions sessions;
  private final PeerManagers peers;
  private final AgentPings pings = new AgentPings(this);
  private final Semaphore free = new Semaphore(CHANNELS_MAX);

  public AgentChannels(ClusterStore store, AgentSessions sessions, PeerManagers peers) {
    this.store = store;
    this.sessions = sessions;
    this.peers = peers;
  }

  public AgentSessions sessions() {
    return sessions;
  }

  public AgentPings pings() {
    return pings;
  }

  public PeerManagers peers() {
    return peers;
  }

  /** The number of open channels that this manager's callers use, to any agent. */
  public int size() {
    return CHANNELS_MAX - free.availablePermits();
  }

  /** What one manager asks of another. */
  record Relay(String cluster, String instance, ChannelRequest request) {}

  /**
   * Opens a channel to the agent of an instance. The caller's rights must have been checked.
   *
   * @param instance its ID or ARN
   * @param body is sent as JSON
   * @throws ChannelException if the agent is away, is too old or has too many channels; through
   *     another manager, the channel fails instead
   */
  public MessageChannel open(String cluster, String instance, String kind, Object body)
      throws ChannelException, InterruptedException {
    if (!free.tryAcquire()) {
      throw new ChannelException(
          "This manager has %d channels to agents, its limit. Close one, or use another manager."
              .formatted(CHANNELS_MAX));
    }
    try {
      MessageChannel channel =
          route(AgentSessions.name(cluster, instance), ChannelRequest.of(kind, body));
      channel.onReleased(free::release); // Unread messages take memory after the agent has closed.
      return channel;
    } catch (ChannelException | InterruptedException | RuntimeException e) {
      free.release();
      throw e;
    }
  }

  private MessageChannel route(AgentSession.Name name, ChannelRequest request)
      throws ChannelException, InterruptedException {
    Optional<ManagerRow> other = otherManager(name);
    if (other.isEmpty()) {
      return sessions.openChannel(name, request);
    }
    Relay relay = new Relay(name.cluster(), name.instance(), request);
    try {
      return peers.open(other.get(), ChannelRequest.of(RELAY, relay).toBytes());
    } catch (IOException e) {
      throw new ChannelException(
          ("The agent of instance %s is connected to another manager, which this one cannot use"
                  + " (check its --advertise): %s")
              .formatted(name.instance(), e.getMessage()));
    }
  }

  /** Empty: the agent is connected to this manager, or to none. */
  private Optional<ManagerRow> otherManager(AgentSession.Name name) throws ChannelException {
    Catalog catalog = store.latest();
    Optional<String> connection = catalog.connection(name.cluster(), name.instance());
    Optional<String> manager = connection.flatMap(PeerManagers::managerOf);
    if (connection.isEmpty() || manager.filter(peers::isThis).isPresent()) {
      return Optional.empty();
    }
    Optional<ManagerRow> address = manager.flatMap(catalog::manager);
    if (address.isEmpty()) {
      throw AgentSessions.away(name);
    }
    return address;
  }

  /** Asks another manager for the recent samples of its agents. */
  public Map<String, TaskUsage> useAt(ManagerRow peer, LiveUse.Scope scope)
      throws IOException, InterruptedException {
    try (MessageChannel channel =
        peers.open(peer, ChannelRequest.of(TaskUsage.KIND, scope).toBytes())) {
      return TaskUsage.read(channel, _ -> true);
    }
  }

  /** Serves a channel that another manager has opened. It is never passed to a third. */
  public void relay(ChannelRequest request, MessageChannel channel)
      throws ChannelException, InterruptedException {
    if (request.kind().equals(TaskUsage.KIND)) {
      for (TaskUsage each :
          sessions.use(ChannelRequest.read(request.body(), LiveUse.Scope.class)).values()) {
        each.sendTo(channel);
      }
      return;
    }
    Relay relay = ChannelRequest.read(request.body(), Relay.class);
    AgentSession.Name name = new AgentSession.Name(relay.cluster(), relay.instance());
    try (MessageChannel agent = sessions.openChannel(name, relay.request())) {
      channel.relay(agent);
    }
  }
}
