package dev.ordinal.agent.metadata;

import com.google.common.net.InetAddresses;
import dev.ordinal.agent.network.plan.Firewall;
import dev.ordinal.agent.runtime.TaskSandbox;
import dev.ordinal.common.ListenFailure;
import dev.ordinal.http.HttpLimits;
import dev.ordinal.http.HttpListener;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the metadata of an agent's tasks. It listens only where tasks reach this machine: on
 * loopback, and on the gateways of Docker's networks. It starts to when a task needs that.
 */
public final class MetadataEndpoint implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MetadataEndpoint.class);

  /** For each address. Any container can connect, and must not use up the agent's files or heap. */
  static final int CONNECTIONS_MAX = 128;

  private static final long HELD_BYTES_MAX = 2 << 20;

  private final Optional<Path> file;
  private final ResourceTags tags;
  private final Map<InetAddress, HttpListener> listeners = new HashMap<>();
  private final Set<InetAddress> warned = new HashSet<>();

  /** By token. */
  private final Map<String, Caller> callers = new ConcurrentHashMap<>();

  private @Nullable EndpointState state;
  private boolean isClosed;

  /** The container that has a token. */
  record Caller(TaskMetadata task, PayloadMessage.OfContainer container) {}

  /**
   * @param file keeps the URIs valid across restarts; empty: they end with this agent
   */
  public MetadataEndpoint(Optional<Path> file, ResourceTags tags) {
    this.file = file;
    this.tags = tags;
  }

  /** Returns the metadata of a task. Nothing is served until it is opened. */
  public TaskMetadata of(PayloadMessage.OfTask task, TaskSandbox sandbox) {
    return new TaskMetadata(task, sandbox, this);
  }

  ResourceTags tags() {
    return tags;
  }

  /** Serves {@code caller} at {@code address}, and returns its URI; empty: that is impossible. */
  synchronized Optional<String> serve(Caller caller, InetAddress address) {
    if (isClosed) {
      return Optional.empty();
    }
    try {
      int port = portAt(address);
      String token =
          Objects.requireNonNull(state).token(caller.task().arn(), caller.container().name());
      callers.put(token, caller);
      return Optional.of(
          "http://%s:%d%s%s"
              .formatted(InetAddresses.toUriString(address), port, MetadataHandler.PREFIX, token));
    } catch (IOException e) {
      if (warned.add(address)) {
        LOG.atWarn()
            .addKeyValue("address", address.getHostAddress())
            .addKeyValue("cause", e.getMessage())
            .log("tasks start without the metadata endpoint");
      }
      return Optional.empty();
    }
  }

  /** Listens at {@code address}, and returns the port. */
  public synchronized int portAt(InetAddress address) throws IOException {
    if (isClosed) {
      throw new IOException("the agent has ended");
    }
    if (state == null) {
      state = new EndpointState(file);
    }
    return listener(address, state).port();
  }

  void forget(TaskMetadata task) {
    callers.values().removeIf(caller -> caller.task().equals(task));
  }

  private HttpListener listener(InetAddress address, EndpointState known) throws IOException {
    HttpListener listener = listeners.get(address);
    if (listener == null) {
      OptionalInt before = known.port(address);
      listener = listen(address, before);
      try {
        known.save(address, listener.port());
      } catch (IOException unsaved) {
        listener.close(); // Its URIs would be invalid after a restart.
        throw unsaved;
      }
      listeners.put(address, listener);
      if (before.isPresent() && before.getAsInt() != listener.port()) {
        LOG.atWarn()
            .addKeyValue("port", before.getAsInt())
            .log("the port of the metadata endpoint is taken; running containers cannot reach it");
      }
    }
    return listener;
  }

  private HttpListener listen(InetAddress address, OptionalInt preferred) throws IOException {
    if (address.isLinkLocalAddress()) {
      throw new IOException("link-local addresses are left to the metadata services of clouds");
    }
    if (NetworkInterface.getByInetAddress(address) == null) {
      throw new IOException("the gateway of the tasks' network is not an address of the agent");
    }
    IntStream ports = IntStream.rangeClosed(Firewall.METADATA_PORT_MIN, Firewall.METADATA_PORT_MAX);
    for (int port : IntStream.concat(preferred.stream(), ports).toArray()) {
      try {
        return HttpListener.startPlaintext(
            new InetSocketAddress(address, port),
            HttpLimits.of(CONNECTIONS_MAX, HELD_BYTES_MAX),
            workers -> () -> new MetadataHandler(callers, workers));
      } catch (ListenFailure taken) {
        LOG.atDebug().setCause(taken).log("trying the next port");
      }
    }
    throw new IOException(
        "the ports %d to %d are taken"
            .formatted(Firewall.METADATA_PORT_MIN, Firewall.METADATA_PORT_MAX));
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    callers.values().forEach(caller -> caller.task().close());
    listeners.values().forEach(HttpListener::close);
    listeners.clear();
  }
}
