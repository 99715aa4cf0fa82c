package dev.ordinal.agent.metadata;

import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.agent.runtime.TaskSandbox;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Collects the metadata of one task: from its runtime, its reports and the manager. */
public final class TaskMetadata implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TaskMetadata.class);
  private static final String VARIABLE = "ECS_CONTAINER_METADATA_URI_V4";
  private static final long PATIENCE_SECONDS = 10;

  /** Further queries wait, so that one task cannot flood the engine or the manager. */
  private static final int QUERIES_MAX = 4;

  /** Further ones are refused, so that one task cannot hold all connections of the endpoint. */
  private static final int ADMITTED_MAX = 16;

  private final PayloadMessage.OfTask task;
  private final TaskSandbox sandbox;
  private final MetadataEndpoint endpoint;
  private final Semaphore turns = new Semaphore(QUERIES_MAX, true);
  private final Semaphore places = new Semaphore(ADMITTED_MAX);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private volatile TaskReport latest;
  private volatile TaskStatus desired;

  TaskMetadata(PayloadMessage.OfTask task, TaskSandbox sandbox, MetadataEndpoint endpoint) {
    this.task = task;
    this.sandbox = sandbox;
    this.endpoint = endpoint;
    this.latest = new TaskReport(task.lastStatus(), null, List.of());
    this.desired = task.desiredStatus();
  }

  /** Serves {@code container}, and returns it with its URI if it can reach the agent. */
  public PayloadMessage.OfContainer serve(PayloadMessage.OfContainer container)
      throws StartFailed, InterruptedException {
    Optional<InetAddress> address = sandbox.hostAddress();
    return address
        .flatMap(at -> endpoint.serve(new MetadataEndpoint.Caller(this, container), at))
        .map(uri -> container.withVariable(VARIABLE, uri))
        .orElse(container);
  }

  /** Serves a container that got its URI from an earlier agent. */
  public void resume(PayloadMessage.OfContainer container) throws InterruptedException {
    try {
      PayloadMessage.OfContainer _ = serve(container);
    } catch (StartFailed e) {
      LOG.atWarn().addKeyValue("task", arn()).setCause(e).log("a task has lost its metadata");
    }
  }

  /** Takes the task's status and times from a report. Only one thread calls it. */
  public void note(TaskReport report) {
    TaskStatus status = report.status() == null ? latest.status() : report.status();
    latest = new TaskReport(status, null, List.of(), report.times());
  }

  /** Notes that the task is being stopped. */
  public void noteStop() {
    desired = TaskStatus.STOPPED;
  }

  String arn() {
    return task.arn();
  }

  /** Runs a query in its turn; empty: it has failed or taken too long, or too many wait. */
  Optional<JsonNode> ask(Callable<JsonNode> query) {
    if (!places.tryAcquire()) {
      return Optional.empty();
    }
    try {
      Future<JsonNode> answer = threads.submit(() -> inTurn(query));
      try {
        return Optional.of(answer.get(PATIENCE_SECONDS, TimeUnit.SECONDS));
      } finally {
        answer.cancel(true);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
      LOG.atDebug().addKeyValue("task", arn()).setCause(e).log("metadata is not available");
    } finally {
      places.release();
    }
    return Optional.empty();
  }

  private JsonNode inTurn(Callable<JsonNode> query) throws Exception {
    turns.acquire();
    try {
      return query.call();
    } finally {
      turns.release();
    }
  }

  JsonNode container(PayloadMessage.OfContainer container) throws InterruptedException {
    return documents().container(container, sandbox.describe(container));
  }

  ObjectNode task() throws InterruptedException {
    List<JsonNode> containers = new ArrayList<>();
    for (PayloadMessage.OfContainer container : task.containers()) {
      containers.add(container(container));
    }
    return documents().task(containers);
  }

  JsonNode taskWithTags() throws InterruptedException {
    ObjectNode metadata = task();
    endpoint.tags().addTo(metadata, arn());
    return metadata;
  }

  JsonNode stats(PayloadMessage.OfContainer container) throws InterruptedException {
    return sandbox.stats(container).orElseGet(JsonMapper.shared()::createObjectNode);
  }

  /** Measures all containers at the same time. */
  JsonNode taskStats() throws InterruptedException, ExecutionException {
    List<Callable<JsonNode>> queries = new ArrayList<>();
    task.containers().forEach(container -> queries.add(() -> stats(container)));
    ObjectNode byId = JsonMapper.shared().createObjectNode();
    for (Future<JsonNode> answer : threads.invokeAll(queries)) {
      JsonNode stats = answer.get();
      if (stats.has("id")) {
        byId.set(stats.path("id").asString(), stats);
      }
    }
    return byId;
  }

  private MetadataDocuments documents() {
    TaskReport report = latest;
    boolean isStopping = report.times().stoppingAt() != null;
    return new MetadataDocuments(task, report, isStopping ? TaskStatus.STOPPED : desired);
  }

  /** Makes the task's URIs invalid. */
  @Override
  public void close() {
    endpoint.forget(this);
    threads.shutdownNow();
  }
}
