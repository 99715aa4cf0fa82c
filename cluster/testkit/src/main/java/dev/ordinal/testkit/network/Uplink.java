package dev.ordinal.testkit.network;

import dev.ordinal.manager.agents.ClusterUse;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.testkit.loop.SimulatedProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The connection of one machine to the managers. It keeps the order of messages. While it is cut,
 * no connection can be opened, and the messages of open ones wait, as with TCP.
 */
public final class Uplink {

  private static final long LATENCY_NANOS_MIN = 100_000;
  private static final long LATENCY_NANOS_MAX = 1_000_000;

  private final SimulatedNetwork network;
  private final RandomGenerator random;
  private final List<Runnable> heldBack = new ArrayList<>();
  private long lastArrivalNanos;
  private int cuts;
  private boolean losesAnswer;

  public Uplink(SimulatedNetwork network, RandomGenerator random) {
    this.network = network;
    this.random = random;
  }

  /** A client of the API for a process of this machine. */
  public ManagerClient client(SimulatedProcess process, List<URI> managers) {
    return new ManagerClient(new SimulatedHttpClient(this, process), managers).on(process);
  }

  /** The way on which a manager on this machine asks the others for samples. */
  public ClusterUse.Peers peers(SimulatedProcess process) {
    return (peer, scope) -> {
      CompletableFuture<Map<String, TaskUsage>> answer = new CompletableFuture<>();
      open(
          process,
          URI.create(peer.url()),
          TaskUsage.PATIENCE,
          answer,
          server -> {
            Map<String, TaskUsage> samples = server.handlers().use(scope);
            send(process, () -> answer.complete(samples));
          });
      return process.join(answer);
    };
  }

  /** Lets nothing pass until {@link #restore} has been called as often. */
  public void cut() {
    cuts++;
  }

  public void restore() {
    if (--cuts == 0) {
      heldBack.forEach(Runnable::run);
      heldBack.clear();
    }
  }

  /** Breaks the connection of the next call after the manager has carried it out. */
  public void loseNextAnswer() {
    losesAnswer = true;
  }

  boolean takeLoss() {
    boolean loses = losesAnswer;
    losesAnswer = false;
    return loses;
  }

  /**
   * Opens a connection, and runs {@code request} in the server's process.
   *
   * @param outcome fails if nobody listens, if the server dies, or after the timeout
   */
  void open(
      SimulatedProcess client,
      URI address,
      Duration timeout,
      CompletableFuture<?> outcome,
      Consumer<SimulatedNetwork.Server> request) {
    client.onTimeout(
        outcome,
        timeout,
        () -> outcome.completeExceptionally(new HttpTimeoutException("request timed out")));
    if (cuts > 0 || !client.isAlive()) {
      return;
    }
    Runnable reset = () -> reset(client, outcome);
    network
        .server(address)
        .ifPresentOrElse(
            server -> {
              server.resets().add(reset);
              send(
                  server.process(),
                  () -> {
                    request.accept(server);
                    server.resets().remove(reset);
                  });
            },
            reset);
  }

  void reset(SimulatedProcess client, CompletableFuture<?> outcome) {
    send(client, () -> outcome.completeExceptionally(new IOException("connection reset")));
  }

  /** Runs {@code arrival} in the receiver's process when the message has reached it. */
  void send(SimulatedProcess receiver, Runnable arrival) {
    if (cuts > 0) {
      heldBack.add(() -> send(receiver, arrival));
      return;
    }
    long now = receiver.nanoTime();
    lastArrivalNanos =
        Math.max(lastArrivalNanos, now + random.nextLong(LATENCY_NANOS_MIN, LATENCY_NANOS_MAX));
    receiver.schedule(Duration.ofNanos(lastArrivalNanos - now), arrival);
  }
}
