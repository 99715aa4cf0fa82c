package dev.ordinal.testkit;

import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.aws.AwsCall;
import dev.ordinal.manager.aws.AwsProtocol;
import dev.ordinal.manager.aws.AwsReply;
import dev.ordinal.manager.aws.AwsServices;
import dev.ordinal.manager.callers.RequestLog;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.testkit.loop.EventLoop;
import dev.ordinal.testkit.loop.SimulatedProcess;
import dev.ordinal.testkit.network.SimulatedNetwork;
import dev.ordinal.testkit.network.Uplink;
import dev.ordinal.testkit.store.SimulatedStore;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The managers of a simulated cluster, and the ways to them. */
final class Managers {

  private static final Duration PATIENCE = Duration.ofMinutes(30);

  private final EventLoop loop;
  private final SimulatedNetwork network = new SimulatedNetwork();
  private final List<SimulatedManager> all = new ArrayList<>();
  private final Uplink ofTest;
  private final ManagerClient api;
  private int clients;

  Managers(EventLoop loop, SimulatedStore store, Realm realm, int count) {
    this.loop = loop;
    for (int number = 1; number <= count; number++) {
      all.add(new SimulatedManager(loop, store, network, realm, number));
      loop.world().join(all.getLast().launch());
    }
    this.ofTest = newUplink();
    this.api = client(ofTest, loop.world()).within(PATIENCE);
  }

  List<SimulatedManager> all() {
    return List.copyOf(all);
  }

  Uplink newUplink() {
    return new Uplink(network, loop.newRandom());
  }

  /** Each client begins with another manager. */
  ManagerClient client(Uplink uplink, SimulatedProcess process) {
    List<URI> addresses = new ArrayList<>(all.stream().map(SimulatedManager::address).toList());
    Collections.rotate(addresses, -clients++);
    return uplink.client(process, addresses);
  }

  /** A call of the test. */
  JsonNode call(String operation, Object body) {
    try {
      return api.call(operation, body);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the test was interrupted in " + operation, e);
    }
  }

  static JsonNode callScaling(SimulatedCluster cluster, String operation, String json) {
    AwsReply reply =
        new AwsServices(
                new ApiContext(cluster.store(), cluster.realm(), cluster::now, 0),
                new RequestLog(cluster.store()))
            .answer(
                new AwsCall("application-autoscaling", operation, AwsProtocol.JSON, json, ""),
                () -> Rights.ALL);
    JsonNode answer = JsonMapper.shared().readTree(reply.body());
    if (answer.has("__type")) {
      throw EcsException.client(
          "%s: %s", answer.path("__type").asString(), answer.path("message").asString());
    }
    return answer;
  }

  void loseNextAnswer() {
    loop.announce("the test loses its next answer of the API");
    ofTest.loseNextAnswer();
  }
}
