package dev.ordinal.manager.agents;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Presence;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ChannelMultiplexer;
import dev.ordinal.manager.channel.ChannelRequest;
import dev.ordinal.manager.channel.LiveUse;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.directory.Directories;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.protocol.Admission;
import dev.ordinal.manager.roles.RoleTokens;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Stream;

/** The agents that are connected to this manager. */
public final class AgentSessions {
  private final ClusterStore store;
  private final Presence presence;
  private final PeerManagers peers;
  private final Directories directories;
  private final AgentSession.Credentials credentials;

  /** The latest session of each instance. */
  private final ConcurrentMap<AgentSession.Name, AgentSession> sessions = new ConcurrentHashMap<>();

  private AgentSessions(
      ClusterStore store,
      Presence presence,
      PeerManagers peers,
      AgentSession.Credentials credentials,
      Directories directories) {
    this.directories = directories;
    this.peers = peers;
    this.credentials = credentials;
    this.store = store;
    this.presence = presence;
  }

  /** Begins to follow the store. */
  public static AgentSessions on(
      ClusterStore store,
      Presence presence,
      PeerManagers peers,
      AgentSession.Credentials credentials,
      Directories directories) {
    AgentSessions sessions = new AgentSessions(store, presence, peers, credentials, directories);
    store.watch(sessions::tell);
    return sessions;
  }

  /** The tokens that these agents get for their tasks. */
  public RoleTokens tokens() {
    return credentials.tokens();
  }

  /** Whether an instance with this name or ARN is registered. */
  public boolean isKnown(String cluster, String instance) {
    AgentSession.Name name = name(cluster, instance);
    return store.current().registered(name.cluster(), name.instance()).isPresent();
  }

  static AgentSession.Name name(String cluster, String instance) {
    return new AgentSession.Name(
        Realm.name(Realm.Kind.CLUSTER, cluster),
        Realm.name(Realm.Kind.CONTAINER_INSTANCE, instance));
  }

  /**
   * Starts to serve an agent that {@link #isKnown}, and ends its earlier connection. The connection
   * of another agent of that instance stays, and the new one is refused.
   *
   * @param incarnation see {@code AgentPaths.INCARNATION}
   */
  public AgentSession open(
      String cluster, String instance, Optional<String> incarnation, AgentLink link) {
    AgentSession.Name name = name(cluster, instance);
    AgentRecords records =
        new AgentRecords(store, presence, name, peers.nameConnection(), incarnation);
    AgentSession session =
        new AgentSession(store, records, credentials, link, AgentSession.HEARTBEAT, directories);
    boolean isAccepted = accept(name, session);
    var _ =
        store
            .host()
            .start(
                "agent " + name.instance(),
                Thread.ofVirtual().factory(),
                isAccepted
                    ? () -> serve(name, session)
                    : () -> session.refuse(Admission.Standing.TAKEN));
    return session;
  }

  private synchronized boolean accept(AgentSession.Name name, AgentSession session) {
    AgentSession earlier = sessions.get(name);
    if (earlier != null && earlier.isRivalOf(session)) {
      return false;
    }
    Optional.ofNullable(sessions.put(name, session)).ifPresent(AgentSession::end);
    return true;
  }

  private void serve(AgentSession.Name name, AgentSession session) {
    try {
      var _ = peers.publish();
      session.run();
    } finally {
      session.link().close();
      sessions.remove(name, session);
    }
  }

  /** Opens a channel to an agent that is connected to this manager. */
  MessageChannel openChannel(AgentSession.Name name, ChannelRequest request)
      throws ChannelException {
    AgentSession session = sessions.get(name);
    if (session == null) {
      throw away(name);
    }
    Optional<ChannelMultiplexer> channels = session.link().channels();
    if (channels.isEmpty()) {
      throw new ChannelException(
          "The agent of instance %s serves no logs and no shell. Run Ordinal's agent there."
              .formatted(name.instance()));
    }
    return channels.get().open(request.toBytes());
  }

  static ChannelException away(AgentSession.Name name) {
    return new ChannelException(
        "The agent of instance %s is not connected. Try again when it is back."
            .formatted(name.instance()));
  }

  /** The tasks on the instances of these agents. */
  public List<Task> tasks() {
    Catalog seen = store.latest();
    return sessions.keySet().stream()
        .flatMap(name -> seen.tasksOn(name.cluster(), name.instance()).stream())
        .map(Versioned::value)
        .toList();
  }

  /** Returns the recent samples of these agents. Each is believed only about its own tasks. */
  public Map<String, TaskUsage> use(LiveUse.Scope scope) {
    Catalog seen = store.latest();
    Map<String, TaskUsage> found = new HashMap<>();
    sessions.forEach((name, session) -> {
      Map<String, TaskUsage> said = session.use();
      if (name.cluster().equals(scope.cluster()) && !said.isEmpty()) {
        seen.tasksOn(name.cluster(), name.instance()).stream()
            .map(Versioned::value)
            .filter(task -> task.group().startsWith(scope.groups()))
            .flatMap(task -> Stream.ofNullable(said.get(task.id())))
            .forEach(sample -> found.put(sample.task(), sample));
      }
    });
    return found;
  }

  /** The number of agents. */
  public int size() {
    return sessions.size();
  }

  /** The number of open channels to all agents. */
  public int channels() {
    return sessions.values().stream()
        .flatMap(session -> session.link().channels().stream())
        .mapToInt(ChannelMultiplexer::size)
        .sum();
  }

  private void tell(Touched touched) {
    if (touched.everything()) {
      sessions.values().forEach(AgentSession::anyTaskChanged);
    }
    for (Touched.Name changed : touched.instances()) {
      Optional.ofNullable(sessions.get(new AgentSession.Name(changed.cluster(), changed.name())))
          .ifPresent(AgentSession::instanceChanged);
    }
    for (Touched.Assignment changed : touched.assignments()) {
      AgentSession session =
          sessions.get(new AgentSession.Name(changed.cluster(), changed.instance()));
      if (session != null) {
        session.taskChanged(changed.task());
      }
    }
  }
}
