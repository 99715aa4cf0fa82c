package dev.ordinal.manager.remote;

import dev.ordinal.manager.channel.ManagerChannels;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.inspect.NamedTasks;
import dev.ordinal.manager.program.Signer;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Optional;

/** The cluster that a verb works on. A person waits for it, so each manager is tried only once. */
public final class RemoteCluster implements AutoCloseable {
  private final HttpClient http;
  private final ManagerClient client;
  private final String name;

  /** Takes over {@code http}, and closes it. */
  RemoteCluster(HttpClient http, List<URI> managers, Optional<Signer> signer, String name) {
    this.http = http;
    this.client = new ManagerClient(http, managers, signer);
    this.name = name;
  }

  static void requireUrl(URI manager) {
    if (manager.getHost() == null || !String.valueOf(manager.getScheme()).matches("https?")) {
      throw new IllegalArgumentException(
          "a manager's URL is like http://127.0.0.1:7500, not '%s'".formatted(manager));
    }
  }

  public String name() {
    return name;
  }

  /** Returns the client, for a program that keeps trying. */
  public ManagerClient client() {
    return client;
  }

  /** Opens streams, such as logs. */
  public ManagerChannels channels() {
    return client.channels();
  }

  /** Resolves the name of a service, job or task. */
  public NamedTasks resolve(String target) throws InterruptedException {
    return call(NamedTasks.OPERATION, new NamedTasks.Query(name, target), NamedTasks.class);
  }

  /** Calls an operation, see {@link ManagerClient#callOrFail}. */
  public <T> T call(String operation, Object body, Class<T> answer) throws InterruptedException {
    return client.callOrFail(operation, body, answer);
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
