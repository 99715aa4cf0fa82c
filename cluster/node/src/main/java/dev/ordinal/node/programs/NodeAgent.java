package dev.ordinal.node.programs;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.agent.Agent;
import dev.ordinal.agent.AgentOptions;
import dev.ordinal.client.internal.tls.HttpTls;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.common.Backoff;
import dev.ordinal.common.Host;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.node.enrol.Enrolment;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.services.plan.Traffic;
import dev.ordinal.terminal.Complaint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The agent of a node. If a manager refuses it, it starts again, and the other programs go on. */
final class NodeAgent implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeAgent.class);
  private static final Duration PAUSE_MIN = Duration.ofMillis(500);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(30);
  private static final Duration LOOK_PAUSE = Duration.ofSeconds(2);

  private final NodeSettings settings;
  private final Enrolment enrolment;
  private final AgentOptions options;
  private final Path data;
  private final NodeFolder folder;
  private final HttpClient http;
  private final CountDownLatch ready = new CountDownLatch(1);
  private final Thread thread;
  private volatile Optional<Agent> running = Optional.empty();

  /** Why the last agent has ended, until the next has connected. */
  private volatile Optional<String> ending = Optional.empty();

  NodeAgent(NodeFolder folder, Enrolment enrolment) throws IOException {
    this.enrolment = enrolment;
    this.settings = folder.settings();
    this.options = AgentOptions.parse(settings.agentOptions());
    this.data = Files.createDirectories(folder.agent());
    this.folder = folder;
    this.http = HttpTls.client(TlsSettings.of(null, null, folder.authority()));

    this.thread = Thread.ofPlatform().name("node-agent").start(this::run);
  }

  /** Waits until it has connected once. */
  void awaitReady() throws InterruptedException {
    ready.await();
  }

  /** Why it cannot take tasks now. */
  Optional<String> problem() {
    return ending.or(() -> running.flatMap(Agent::problem));
  }

  Optional<String> exclusion() {
    return running.flatMap(Agent::exclusion);
  }

  /** See {@link Agent#defects}. */
  Optional<List<String>> defects() {
    return running.flatMap(Agent::defects);
  }

  /** See {@link Agent#finish}. */
  void finish() {
    running.ifPresent(Agent::finish);
  }

  private void run() {
    Backoff backoff = new Backoff(PAUSE_MIN, PAUSE_MAX);
    try {
      while (true) {
        String why = serve();
        ending = Optional.of("the agent has ended: " + why);
        LOG.atWarn().addKeyValue("why", why).log("the agent has ended, and starts again");
        Thread.sleep(backoff.next());
      }
    } catch (InterruptedException closed) {
      // The node stops.
    }
  }

  /** Runs one agent until it fails, and returns the cause. */
  private String serve() throws InterruptedException {
    String host = enrolment.host();
    try (Agent agent = options.agent(managers(), settings.cluster(), data, address(host))) {
      running = Optional.of(agent);
      agent.start();
      while (!agent.awaitReady(PAUSE_MAX)) {
        LOG.atWarn().log("the agent cannot take tasks yet, and keeps trying");
      }
      ending = Optional.empty();
      ready.countDown();
      CompletableFuture<String> refusal = agent.refusal();
      while (!Host.system().await(refusal, LOOK_PAUSE)) {
        if (!enrolment.host().equals(host)) {
          return "this machine has the new address %s; 'ordinal node address' sets another"
              .formatted(enrolment.host());
        }
      }
      return refusal.get();
    } catch (IOException | ExecutionException | RuntimeException failure) {
      return Complaint.words(failure);
    } finally {
      running = Optional.empty();
    }
  }

  /** It follows a rotation, because a new agent would end the tasks that are processes. */
  private ManagerClient managers() {
    AwsEnvironment aws = AwsEnvironment.ofProcess();
    return new ManagerClient(http, enrolment::managers, Optional.empty())
        .signedBy(() -> aws.signer(folder.agentKey(), settings.realm().region()));
  }

  /** DNS publishes IP addresses, also for a machine that has joined by its name. */
  private Map<String, String> address(String host) throws IOException {
    Path last = data.resolve("address");
    String known = Files.exists(last) ? Files.readString(last) : "";
    try {
      String address = InetAddress.getByName(host).getHostAddress();
      if (!address.equals(known)) {
        remember(last, address);
      }
      return Map.of(Traffic.ADDRESS, address);
    } catch (UnknownHostException unresolved) {
      // A machine that is cut off has no resolver, and its agent may still have work.
      if (known.isEmpty() || !AgentOptions.isNeededAlone(data)) {
        throw unresolved;
      }
      return Map.of(Traffic.ADDRESS, known);
    }
  }

  private static void remember(Path file, String address) {
    try {
      Files.writeString(file, address);
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the address of this machine cannot be saved");
    }
  }

  @Override
  public void close() {
    thread.interrupt();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
