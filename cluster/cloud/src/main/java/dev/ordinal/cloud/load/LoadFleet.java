package dev.ordinal.cloud.load;

import dev.ordinal.agent.SimulatedFleet;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Resource;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** A cluster of simulated instances with one task definition, and a client of its API. */
final class LoadFleet implements AutoCloseable {
  static final String CLUSTER = "default";

  /** The task definition and its container. */
  static final String APP = "app";

  static final String ZONE = "ecs.availability-zone";

  /** The CPU units and the MiB of a task. */
  private static final int TASK_SIZE = 10;

  /** On one instance. */
  static final int TASKS_MAX = SimulatedFleet.MEMORY / TASK_SIZE;

  private static final int JOINING_AT_ONCE = 500;
  private static final int LOOK_MILLIS = 100;

  private final EventLoopGroup group =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final EventLoop loop = group.next();
  private final RunningTasks running = new RunningTasks();
  private final ApiClient api;
  private final List<ApiClient> ofAgents;

  /**
   * @param called the managers for API calls: the first one while it answers, then the next
   * @param connected the managers among which the agents are divided
   */
  LoadFleet(List<URI> called, List<URI> connected) {
    this.api = new ApiClient(loop, called);
    this.ofAgents = connected.stream().map(one -> new ApiClient(loop, List.of(one))).toList();
  }

  ApiClient api() {
    return api;
  }

  RunningTasks running() {
    return running;
  }

  /** Creates the cluster and the task definition. */
  void create() throws InterruptedException {
    var _ = api.call("CreateCluster", Map.of());
    Map<String, Object> container =
        Map.of("name", APP, "image", "any", "cpu", TASK_SIZE, "memory", TASK_SIZE);
    var _ =
        api.call(
            "RegisterTaskDefinition",
            Map.of("family", APP, "containerDefinitions", List.of(container)));
  }

  /** Registers instances, and waits until their agents are connected. */
  void join(int instances) throws InterruptedException {
    for (int first = 0; first < instances; first += JOINING_AT_ONCE) {
      CompletableFuture<?>[] registered =
          IntStream.range(first, Math.min(instances, first + JOINING_AT_ONCE))
              .mapToObj(this::register)
              .toArray(CompletableFuture<?>[]::new);
      var _ = ApiClient.await("RegisterContainerInstance", CompletableFuture.allOf(registered));
    }
    Map<String, String> missing = Map.of("filter", "agentConnected == false");
    awaitValue(
        "the number of disconnected agents",
        0,
        () -> api.call("ListContainerInstances", missing).path("containerInstanceArns").size());
  }

  private CompletableFuture<?> register(int number) {
    List<Attribute> attributes = new ArrayList<>(Capabilities.ofDocker());
    attributes.add(Attribute.of("ecs.instance-type", "t2.micro"));
    attributes.add(Attribute.of(ZONE, "us-east-1" + "abc".charAt(number % 3)));
    List<Resource> resources =
        List.of(
            Resource.amount(Resource.CPU, SimulatedFleet.CPU),
            Resource.amount(Resource.MEMORY, SimulatedFleet.MEMORY),
            Resource.taken(Resource.PORTS, List.of("22")),
            Resource.taken(Resource.PORTS_UDP, List.of()));
    ApiClient manager = ofAgents.get(number % ofAgents.size());
    return manager
        .send(
            "RegisterContainerInstance",
            Map.of("totalResources", resources, "attributes", attributes))
        .thenApply(answer ->
            ApiClient.MAPPER
                .readTree(answer)
                .at("/containerInstance/containerInstanceArn")
                .asString())
        .thenAcceptAsync(arn -> new LoadAgent(manager, arn, running).connect(), loop);
  }

  /** Waits until the API counts this many running tasks. */
  void awaitRunningCount(int wanted) throws InterruptedException {
    awaitValue(
        "runningTasksCount",
        wanted,
        () -> api.call("DescribeClusters", Map.of()).at("/clusters/0/runningTasksCount").asInt());
  }

  private interface Reading {
    int value() throws InterruptedException;
  }

  private static void awaitValue(String name, int wanted, Reading reading)
      throws InterruptedException {
    long end = System.nanoTime() + ApiClient.PATIENCE.toNanos();
    for (int found = reading.value(); found != wanted; found = reading.value()) {
      if (System.nanoTime() > end) {
        throw new IllegalStateException(
            "%s is %d after %d s, and should be %d"
                .formatted(name, found, ApiClient.PATIENCE.toSeconds(), wanted));
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
  }

  @Override
  public void close() {
    var _ = group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
