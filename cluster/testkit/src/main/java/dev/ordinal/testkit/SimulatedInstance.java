package dev.ordinal.testkit;

import dev.ordinal.agent.Agent;
import dev.ordinal.agent.Watchdog;
import dev.ordinal.common.Host;
import dev.ordinal.manager.agents.AgentLink;
import dev.ordinal.testkit.loop.EventLoop;
import dev.ordinal.testkit.loop.SimulatedProcess;
import dev.ordinal.testkit.machine.SimulatedContainer;
import dev.ordinal.testkit.machine.SimulatedEngine;
import dev.ordinal.testkit.machine.SimulatedServer;
import dev.ordinal.testkit.network.Uplink;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A machine with the real agent and simulated containers, and the faults that it can suffer. Each
 * fault begins at once, and takes its course while the test lets time pass.
 */
public final class SimulatedInstance {

  /** What Docker reports of a container that ran when its machine went down. */
  private static final int POWER_LOST = 255;

  private static final Duration WATCHDOG_DELAY = Duration.ofSeconds(30);

  /** The managers know within this time that a GPU has failed or recovered. */
  private static final Duration GPU_NOTICE = Duration.ofSeconds(45);

  private final EventLoop loop;
  private final Managers managers;
  private final SimulatedEngine engine;
  private final Uplink uplink;
  private SimulatedProcess agent;
  private Runnable finishAgent = () -> {};
  private boolean isOn = true;
  private boolean hasLostPower;

  SimulatedInstance(EventLoop loop, Managers managers, SimulatedEngine engine) {
    this.loop = loop;
    this.managers = managers;
    this.engine = engine;
    this.uplink = managers.newUplink();
    this.agent = startAgent();
  }

  private SimulatedProcess startAgent() {
    SimulatedProcess own = loop.process("the agent of " + name());
    engine.mounts().serve(own);
    Agent.Machine machine = engine.gpus().checked();
    Agent started = new Agent(managers.client(uplink, own), machine, engine, engine.identity());
    var _ =
        started.refusal().thenAccept(why -> loop.fail(own.name(), new IllegalStateException(why)));
    started.start();
    finishAgent = started::finish;
    loop.markActive();
    return own;
  }

  SimulatedEngine engine() {
    return engine;
  }

  public String name() {
    return engine.name();
  }

  /** The ID of its container instance, as in {@code Task.instanceId()}. */
  public String id() {
    return engine.instanceId().orElseThrow();
  }

  public String arn() {
    return engine.identity().read().orElseThrow();
  }

  /** The IDs of the tasks that really run here, whatever the store says. */
  public List<String> runningTasks() {
    return engine.running().stream().map(SimulatedContainer::taskId).distinct().toList();
  }

  /** Sets its status to {@code DRAINING}. */
  public void drain() {
    setStatus("DRAINING");
  }

  /** Sets its status to {@code ACTIVE}. */
  public void activate() {
    setStatus("ACTIVE");
  }

  private void setStatus(String status) {
    managers.call(
        "UpdateContainerInstancesState",
        Map.of("containerInstances", List.of(arn()), "status", status));
  }

  /** Whether the machine is on, and its agent has not crashed. */
  public boolean isRunning() {
    return agent.isAlive();
  }

  /** Whether the machine has power. */
  public boolean isOn() {
    return isOn;
  }

  /**
   * Kills the agent. Its manager notices that at once, and its containers keep running until their
   * lost-after.
   */
  public void crashAgent() {
    killAgent();
    startWatchdog();
  }

  /** Does what the supervisor of a node does for a silent agent. */
  private void startWatchdog() {
    Host host = loop.world();
    Watchdog watchdog = new Watchdog(host, engine.identity(), engine::kill);
    if (watchdog.hasTasks()) {
      var _ =
          host.start(
              "the watchdog of " + name(),
              Thread.ofVirtual().factory(),
              () -> {
                try {
                  host.sleep(WATCHDOG_DELAY);
                  watchdog.run();
                } catch (InterruptedException closed) {
                  Thread.currentThread().interrupt();
                }
              });
    }
  }

  private void killAgent() {
    if (isRunning()) {
      loop.announce(agent + " crashes");
      agent.kill();
    }
  }

  /** Starts a new agent, which takes the containers over. The machine must be on. */
  public void restartAgent() {
    if (!isOn) {
      throw new IllegalStateException(name() + " is off; call powerOn()");
    }
    killAgent();
    loop.announce(agent + " restarts");
    agent = startAgent();
  }

  /**
   * Pauses the agent. Its manager notices that within 45 s, and its containers keep running until
   * their lost-after.
   */
  public void freezeAgent(Duration duration) {
    fault("has a frozen agent", duration, agent::thaw);
    agent.freeze();
    startWatchdog();
  }

  /** Lets no message pass between it and the managers. Both sides notice that within 45 s. */
  public void disconnect(Duration duration) {
    fault("is disconnected", duration, uplink::restore);
    uplink.cut();
  }

  /** Loses the answer to the agent's next call, after a manager has carried it out. */
  public void loseNextAnswer() {
    loop.announce(agent + " loses its next answer");
    uplink.loseNextAnswer();
  }

  /** Makes every start of a container fail. */
  public void failStarts(Duration duration) {
    fault("starts no container", duration, engine.impair(SimulatedEngine.Defect.FAILS_STARTS));
  }

  /**
   * Ends all containers, and lets the engine answer no call. The agent notices that within 10 s.
   */
  public void stopEngine(Duration duration) {
    fault("has no engine", duration, engine.impair(SimulatedEngine.Defect.IS_DOWN));
    engine.running().forEach(container -> container.interrupt(POWER_LOST));
  }

  /**
   * Makes every start of a container with this GPU fail.
   *
   * @param gpu its ID; those of an instance count from 0
   * @throws IllegalArgumentException if the instance has no such GPU
   */
  public void breakGpu(String gpu, Duration duration) {
    fault("has the broken GPU " + gpu, duration, engine.breakGpu(existing(gpu)));
  }

  /**
   * Takes a GPU off the bus until {@link #repairGpu}. Containers still start with it, but their
   * programs exit with 1.
   *
   * @throws IllegalArgumentException if the instance has no such GPU
   */
  public void loseGpu(String gpu) {
    engine.gpus().lose(existing(gpu));
    loop.announce(name() + " loses its GPU " + gpu);
    loop.fault(GPU_NOTICE, () -> {});
  }

  /** Brings a lost GPU back. It gets tasks again within 45 s. */
  public void repairGpu(String gpu) {
    engine.gpus().repair(existing(gpu));
    loop.announce(name() + " has its GPU " + gpu + " again");
    loop.fault(GPU_NOTICE, () -> {});
  }

  /** Lets the GPU driver answer no check, while the GPUs work. */
  public void hangGpuChecks(Duration duration) {
    fault(
        "hangs in GPU checks", duration, engine.impair(SimulatedEngine.Defect.HANGS_IN_GPU_CHECKS));
  }

  private String existing(String gpu) {
    if (!engine.machine().gpus().contains(gpu)) {
      throw new IllegalArgumentException(
          "%s has no GPU %s; it has %s".formatted(name(), gpu, engine.machine().gpus()));
    }
    return gpu;
  }

  /** Makes every pull of an image fail, as if the registry did not answer. */
  public void failPulls(Duration duration) {
    fault("pulls no image", duration, engine.impair(SimulatedEngine.Defect.FAILS_PULLS));
  }

  /** Makes the registry refuse every pull, while the instance has all images in its cache. */
  public void refuseLogins(Duration duration) {
    fault("has no login", duration, engine.impair(SimulatedEngine.Defect.LACKS_LOGIN));
  }

  /** Makes the servers of a running task accept connections, but never answer again. */
  public void hangServer(String taskId) {
    servers(taskId, "hangs").forEach(server -> server.enter(SimulatedServer.State.HANGS));
  }

  /** Makes them refuse connections from now on, while their containers keep running. */
  public void endServer(String taskId) {
    servers(taskId, "ends").forEach(server -> server.enter(SimulatedServer.State.HAS_ENDED));
  }

  /** Makes them take {@code delay} for each answer from now on. */
  public void slowServer(String taskId, Duration delay) {
    servers(taskId, "slows down").forEach(server -> server.delay(delay));
  }

  private List<SimulatedServer> servers(String taskId, String fault) {
    if (!runningTasks().contains(taskId)) {
      throw new IllegalArgumentException(
          "%s runs no task %s; it runs %s".formatted(name(), taskId, runningTasks()));
    }
    loop.announce("the server of task %s %s".formatted(taskId, fault));
    loop.markActive();
    return engine.running().stream()
        .filter(container -> container.taskId().equals(taskId))
        .map(SimulatedContainer::probe)
        .toList();
  }

  /** Makes every start fail for lack of space. The agent notices that within 10 s. */
  public void fillDisk(Duration duration) {
    fault("has a full disk", duration, engine.impair(SimulatedEngine.Defect.LACKS_SPACE));
  }

  /** Makes every start of a container hang. The agent gives one up after three minutes. */
  public void hangStarts(Duration duration) {
    fault("hangs in starts", duration, engine.impair(SimulatedEngine.Defect.HANGS_IN_STARTS));
  }

  /**
   * Kills its mount of a file system, which is mounted again after this time. The containers that
   * had the old mount never get it back.
   *
   * @throws IllegalArgumentException without {@link InstanceSpec#withFileSystem} of that ID
   */
  public void breakMount(String fileSystem, Duration duration) {
    fault("has a dead mount of " + fileSystem, duration, engine.mounts().kill(fileSystem));
  }

  /** Silences the server of a file system for it. Containers that use that cannot be killed. */
  public void hangMount(String fileSystem, Duration duration) {
    fault("hangs on " + fileSystem, duration, engine.mounts().silence(fileSystem));
  }

  /** Makes each look at its mount of a file system take {@code delay}. */
  public void slowMount(String fileSystem, Duration delay, Duration duration) {
    fault("has a slow mount of " + fileSystem, duration, engine.mounts().slow(fileSystem, delay));
  }

  /** Makes containers ignore the signal to stop, so that they run until their stop timeout. */
  public void slowStops(Duration duration) {
    fault(
        "stops containers slowly", duration, engine.impair(SimulatedEngine.Defect.IGNORES_SIGNALS));
  }

  /** Ends the agent and all containers. Its manager notices that within 45 s. */
  public void powerOff() {
    if (isOn) {
      isOn = false;
      hasLostPower = true;
      loop.announce(name() + " loses power");
      loop.fault(AgentLink.SILENCE_MAX, () -> {});
      uplink.cut();
      agent.kill();
      engine.running().forEach(container -> container.interrupt(POWER_LOST));
    }
  }

  /**
   * Shuts the machine down in order, which takes up to three minutes. Its agent stops the tasks. If
   * that has crashed, the machine signals them itself.
   */
  public void shutDown() {
    if (!isOn || engine.isShuttingDown()) {
      return;
    }
    loop.announce(name() + " shuts down");
    loop.markActive();
    engine.setShuttingDown(true);
    if (isRunning()) {
      var _ =
          agent.start(
              "shutdown",
              Thread.ofVirtual().factory(),
              () -> {
                finishAgent.run();
                loop.world().execute(this::halt);
              });
    } else {
      halt();
    }
  }

  private void halt() {
    agent.kill();
    engine.running().forEach(SimulatedContainer::endWithMachine);
    isOn = false;
    loop.announce(name() + " is off");
  }

  /** Starts it again as the same instance. Tasks that lost power have exited with 255. */
  public void powerOn() {
    if (!isOn) {
      isOn = true;
      engine.setShuttingDown(false);
      if (hasLostPower) {
        uplink.restore();
        hasLostPower = false;
      }
      restartAgent();
    }
  }

  private void fault(String what, Duration duration, Runnable end) {
    loop.fault(duration, end);
    loop.announce(name() + " " + what, duration);
  }

  @Override
  public String toString() {
    return name();
  }
}
