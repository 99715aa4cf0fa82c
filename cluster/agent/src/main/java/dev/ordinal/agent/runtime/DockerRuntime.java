package dev.ordinal.agent.runtime;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerClientException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.core.DockerClientImpl;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs containers in the Docker engine of {@code DOCKER_HOST}, or of this machine. They outlive
 * this process; the next agent finds them by their labels.
 */
public final class DockerRuntime implements ContainerRuntime {
  private static final Logger LOG = LoggerFactory.getLogger(DockerRuntime.class);

  /** The capabilities of Docker that task definitions can require. */
  public static final List<Attribute> CAPABILITIES =
      Stream.of(
              "privileged-container",
              "logging-driver.json-file",
              "logging-driver.syslog",
              "logging-driver.journald",
              "logging-driver.local",
              "logging-driver.gelf",
              "logging-driver.fluentd",
              "logging-driver.splunk",
              "logging-driver.none")
          .map(name -> Attribute.of("com.amazonaws.ecs.capability." + name, null))
          .toList();

  /** The state of a container that was never started. */
  private static final String CREATED = "created";

  /** The exit code of killed containers; also used for removed ones. */
  private static final int KILLED = 137;

  private final DockerClient docker;
  private final Optional<String> network;
  private final Duration patience;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /**
   * @param network of the engine, for containers without a network mode; empty: the engine's
   *     default
   * @param patience how long a container may take to stop
   */
  public DockerRuntime(Optional<String> network, Duration patience) {
    DefaultDockerClientConfig config =
        DefaultDockerClientConfig.createDefaultConfigBuilder().build();
    this.docker =
        DockerClientImpl.getInstance(
            config,
            new ZerodepDockerHttpClient.Builder()
                .dockerHost(config.getDockerHost())
                .sslConfig(config.getSSLConfig())
                .build());
    this.network = network;
    this.patience = patience;
  }

  @Override
  public RunningContainer start(PayloadMessage.OfTask task, PayloadMessage.OfContainer container)
      throws StartFailed, InterruptedException {
    ContainerShape shape = new ContainerShape(task, container, network);
    Optional<Container> known = find(shape.labels());
    if (known.isPresent() && !CREATED.equals(known.get().getState())) {
      return follow(known.get().getId());
    }
    String id = known.isPresent() ? known.get().getId() : create(shape, container.image());
    try {
      docker.startContainerCmd(id).exec();
      return follow(id);
    } catch (RuntimeException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedException("the agent ends");
      }
      remove(id);
      throw new StartFailed("CannotStartContainerError: " + e.getMessage());
    }
  }

  @Override
  public Optional<RunningContainer> known(
      PayloadMessage.OfTask task, PayloadMessage.OfContainer container)
      throws InterruptedException {
    return find(new ContainerShape(task, container, network).labels())
        .filter(known -> !CREATED.equals(known.getState()))
        .map(known -> follow(known.getId()));
  }

  /** Removes the containers of a task and their shared volumes. */
  @Override
  public void forget(PayloadMessage.OfTask task) {
    for (PayloadMessage.OfContainer container : task.containers()) {
      ContainerShape shape = new ContainerShape(task, container, network);
      try {
        find(shape.labels()).ifPresent(known -> remove(known.getId()));
        shape.ownVolumes().forEach(volume -> docker.removeVolumeCmd(volume).exec());
      } catch (RuntimeException inUse) {
        LOG.atDebug()
            .addKeyValue("task", task.arn())
            .setCause(inUse)
            .log("not everything of a task could be removed");
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  private void remove(String id) {
    docker.removeContainerCmd(id).withForce(true).withRemoveVolumes(true).exec();
  }

  /**
   * Repeats the question until the engine answers, as an existing container must not be taken for
   * gone.
   */
  private Optional<Container> find(Map<String, String> labels) throws InterruptedException {
    while (true) {
      try {
        return docker.listContainersCmd().withShowAll(true).withLabelFilter(labels).exec().stream()
            .findFirst();
      } catch (RuntimeException unanswered) {
        LOG.atWarn().setCause(unanswered).log("the engine does not list its containers");
        TimeUnit.SECONDS.sleep(1);
      }
    }
  }

  private String create(ContainerShape shape, String image)
      throws StartFailed, InterruptedException {
    pullIfMissing(image);
    try {
      return shape.create(docker);
    } catch (DockerException e) {
      throw new StartFailed("CannotCreateContainerError: " + e.getMessage());
    }
  }

  private void pullIfMissing(String image) throws StartFailed, InterruptedException {
    try {
      var _ = docker.inspectImageCmd(image).exec();
    } catch (NotFoundException missing) {
      // Without a tag, Docker would pull all of them.
      boolean isTagged = image.substring(image.lastIndexOf('/') + 1).contains(":");
      try {
        docker.pullImageCmd(isTagged ? image : image + ":latest").start().awaitCompletion();
      } catch (DockerException | DockerClientException e) {
        throw new StartFailed("CannotPullContainerError: " + e.getMessage());
      }
    }
  }

  private RunningContainer follow(String id) {
    CompletableFuture<Integer> exit = CompletableFuture.supplyAsync(() -> awaitExit(id), threads);
    return new RunningContainer(
        ContainerShape.bindings(docker, id), exit, () -> threads.execute(() -> stop(id, exit)));
  }

  /** Waits for the exit code. Retries while the engine is unavailable. */
  private int awaitExit(String id) {
    while (!threads.isShutdown()) {
      try (var waiting = docker.waitContainerCmd(id).start()) {
        return waiting.awaitStatusCode();
      } catch (NotFoundException gone) {
        return KILLED;
      } catch (IOException | RuntimeException unanswered) {
        pause(unanswered);
      }
    }
    throw new CancellationException("the agent ends");
  }

  private static void pause(Exception unanswered) {
    LOG.atDebug().setCause(unanswered).log("the engine does not answer about a container");
    try {
      TimeUnit.SECONDS.sleep(1);
    } catch (InterruptedException closed) {
      throw new CancellationException("the agent ends");
    }
  }

  private void stop(String id, CompletableFuture<Integer> exit) {
    boolean isTold = false;
    while (!isTold && !exit.isDone() && !threads.isShutdown()) {
      try {
        docker.stopContainerCmd(id).withTimeout((int) patience.toSeconds()).exec();
        isTold = true;
      } catch (NotModifiedException | NotFoundException gone) {
        isTold = true;
      } catch (RuntimeException unanswered) {
        pause(unanswered);
      }
    }
  }

  /** Leaves containers running. */
  @Override
  public void close() {
    threads.shutdownNow();
    try {
      docker.close();
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("the connection to the engine could not be closed");
    }
  }
}
