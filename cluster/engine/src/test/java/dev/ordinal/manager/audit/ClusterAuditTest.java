package dev.ordinal.manager.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Change;
import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.manager.audit.RuleViolation.Kind;
import dev.ordinal.manager.model.Task;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sound journal of two instances, and what is noticed when it is spoiled in one place. */
class ClusterAuditTest {
  private static final long CPU = 1_000;
  private static final long MEMORY = 100;

  /** Of each group one task at a time may run, and tasks of the group "pair" start in pairs. */
  private static final Promises PROMISES =
      new Promises() {
        @Override
        public Optional<String> seat(Task task) {
          return Optional.of(task.group());
        }

        @Override
        public int together(Task task) {
          return task.group().equals("pair") ? 2 : 0;
        }
      };

  private final ClusterAudit audit = new ClusterAudit(PROMISES);
  private final SortedMap<String, @Nullable Content> next = new TreeMap<>();
  private long order;

  /** Two instances, and one task that runs on the first. */
  @BeforeEach
  void begin() {
    put(
        "definitions/app/0000000001",
        """
        {'taskDefinitionArn': 'task-definition/app:1', 'family': 'app', 'revision': 1,
         'status': 'ACTIVE', 'containerDefinitions': [
           {'name': 'app', 'image': 'any', 'cpu': 100, 'memory': 10,
            'portMappings': [{'containerPort': 80, 'hostPort': 80}]}]}
        """);
    for (String instance : List.of("one", "two")) {
      instance(instance, "ACTIVE");
      put("agents/c/" + instance, "connection");
      put("ports/c/" + instance + "/tcp/22", "");
      free(instance, 0);
    }
    count("instances", 2);
    assertThat(commit()).isEmpty();
    start("first", "one", "web");
    count("pending", 1);
    assertThat(commit()).isEmpty();
    task("first", "one", "web", "RUNNING", "RUNNING");
    count("pending", 0);
    count("running", 1);
    assertThat(commit()).isEmpty();
  }

  private void put(String key, String value) {
    next.put(key, Value.of(value.replace('\'', '"')));
  }

  private void delete(String key) {
    next.put(key, null);
  }

  private void count(String what, long count) {
    next.put("counts/c/" + what, new Counter(count, 0, Long.MAX_VALUE));
  }

  private void instance(String id, String status) {
    put(
        "instances/c/" + id,
        """
        {'containerInstanceArn': '%s', 'status': '%s', 'registeredAt': 1,
         'attributes': [{'name': 'ordinal.gpu-model', 'value': 'T4'}], 'registeredResources': [
          {'name': 'GPU', 'type': 'STRINGSET', 'stringSetValue': ['0', '1']},
          {'name': 'CPU', 'type': 'INTEGER', 'integerValue': %d},
          {'name': 'MEMORY', 'type': 'INTEGER', 'integerValue': %d}]}
        """
            .formatted(id, status, CPU, MEMORY));
  }

  private void free(String instance, long tasks) {
    next.put("free/c/" + instance + "/cpu", new Counter(CPU - 100 * tasks, 0, CPU));
    next.put("free/c/" + instance + "/memory", new Counter(MEMORY - 10 * tasks, 0, MEMORY));
  }

  private void task(String id, String instance, String group, String last, String desired) {
    put(
        "tasks/c/" + id,
        """
        {'taskArn': '%s', 'clusterArn': 'c', 'taskDefinitionArn': 'task-definition/app:1',
         'containerInstanceArn': '%s', 'overrides': {}, 'group': '%s', 'createdAt': 1,
         'lastStatus': '%s', 'desiredStatus': '%s'}
        """
            .formatted(id, instance, group, last, desired));
  }

  private void start(String id, String instance, String group) {
    task(id, instance, group, "PENDING", "RUNNING");
    put("placed/c/%s/%s".formatted(instance, id), "{}");
    put("ports/c/%s/tcp/80".formatted(instance), id);
    free(instance, 1);
  }

  /** One transaction with all that was written since the last. */
  private List<RuleViolation> commit() {
    List<Change> changes = new ArrayList<>();
    next.forEach((key, content) -> changes.add(change(Key.of("ecs/" + key), content)));
    next.clear();
    order++;
    return audit.after(
        new JournalRecord(
            OrderId.of(order),
            new JournalRecord.Author(order, 0, 0),
            Map.of(),
            changes,
            Value.of(""),
            Optional.empty(),
            Optional.empty()));
  }

  private void assertBroken(Kind kind) {
    assertThat(commit())
        .isNotEmpty()
        .allMatch(violation -> violation.kind() == kind && violation.order() == order);
  }

  @Test
  void aGpuIsGivenToOneTaskOfItsInstance() {
    defineGpu("1", "T4");
    startWithGpu("a", "one");
    startWithGpu("b", "two");
    count("pending", 2);
    assertThat(commit()).isEmpty();
    startWithGpu("c", "one");
    count("pending", 3);
    assertBroken(Kind.GPU);
  }

  @Test
  void sharesFillAGpuButDoNotExceedIt() {
    shareTwice();
    startWithGpu("c", "one");
    freeGpu("0", 0);
    count("pending", 3);
    assertBroken(Kind.GPU);
  }

  @Test
  void aWrongCounterOfAGpuIsNoticed() {
    shareTwice();
    freeGpu("0", 500);
    assertBroken(Kind.GPU);
    freeGpu("0", 0);
    freeGpu("1", 1_000);
    assertThat(commit()).as("an idle counter").isEmpty();
    freeGpu("1", 999);
    assertBroken(Kind.GPU);
  }

  @ParameterizedTest
  @CsvSource({"2, T4", "1, A10|V100"})
  void aTaskWithOtherGpusThanItNeedsIsNoticed(String amount, String models) {
    defineGpu(amount, models);
    startWithGpu("a", "one");
    count("pending", 1);
    assertBroken(Kind.GPU);
  }

  private void shareTwice() {
    defineGpu("0.5", "A10|T4");
    startWithGpu("a", "one");
    startWithGpu("b", "one");
    freeGpu("0", 0);
    count("pending", 2);
    assertThat(commit()).isEmpty();
  }

  private void defineGpu(String amount, String models) {
    put(
        "definitions/gpu/0000000001",
        """
        {'taskDefinitionArn': 'gpu:1', 'family': 'gpu', 'revision': 1, 'status': 'ACTIVE',
         'containerDefinitions': [{'name': 'x', 'resourceRequirements': [
           {'type': 'GPU', 'value': '%s'}, {'type': 'GPU_MODEL', 'value': '%s'}]}]}
        """
            .formatted(amount, models));
  }

  private static String gpu(String instance, String id) {
    return "gpus/c/" + instance + "/" + UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8));
  }

  private void freeGpu(String id, long milli) {
    next.put(gpu("one", id), new Counter(milli, 0, 1_000));
  }

  private void startWithGpu(String id, String instance) {
    put(
        "tasks/c/" + id,
        """
        {'taskArn': '%1$s', 'clusterArn': 'c', 'taskDefinitionArn': 'gpu:1', 'group': '%1$s',
         'containerInstanceArn': '%2$s', 'overrides': {}, 'createdAt': 1,
         'lastStatus': 'PENDING', 'desiredStatus': 'RUNNING', 'containers': [
           {'containerArn': 'x', 'name': 'x', 'lastStatus': 'PENDING', 'gpuIds': ['0']}]}
        """
            .formatted(id, instance));
    put(gpu(instance, "0"), id);
    put("placed/c/%s/%s".formatted(instance, id), "{}");
  }

  @Test
  void aTaskThatStopsAndAnInstanceThatGoesLeaveNothingBehind() {
    task("first", "one", "web", "STOPPED", "STOPPED");
    delete("placed/c/one/first");
    delete("ports/c/one/tcp/80");
    free("one", 0);
    count("running", 0);
    assertThat(commit()).isEmpty();
    instance("one", "INACTIVE");
    delete("free/c/one/cpu");
    delete("free/c/one/memory");
    delete("ports/c/one/tcp/22");
    count("instances", 1);
    assertThat(commit()).isEmpty();
    delete("tasks/c/first");
    assertThat(commit()).isEmpty();
  }

  @Test
  void roomThatIsFreeAndClaimedIsNoticed() {
    free("one", 0);
    assertBroken(Kind.ROOM);
  }

  @Test
  void aPortThatItsTaskHasLostIsNoticed() {
    delete("ports/c/one/tcp/80");
    assertBroken(Kind.PORT);
  }

  @Test
  void aTaskThatItsInstanceDoesNotKnowIsNoticed() {
    delete("placed/c/one/first");
    assertBroken(Kind.PLACE);
  }

  @Test
  void aStartWithoutAnAgentIsNoticed() {
    delete("agents/c/two");
    assertThat(commit()).isEmpty();
    start("second", "two", "other");
    count("pending", 1);
    assertBroken(Kind.PLACE);
  }

  @Test
  void aTaskThatGoesBackIsNoticed() {
    task("first", "one", "web", "PENDING", "RUNNING");
    count("pending", 1);
    count("running", 0);
    assertBroken(Kind.LIFE);
  }

  @Test
  void aTaskThatIsForgottenWhileItRunsIsNoticed() {
    delete("tasks/c/first");
    delete("placed/c/one/first");
    delete("ports/c/one/tcp/80");
    free("one", 0);
    count("running", 0);
    assertBroken(Kind.LIFE);
  }

  @Test
  void aWrongCounterIsNoticed() {
    count("running", 2);
    assertBroken(Kind.COUNT);
  }

  @Test
  void aServiceWithTooManyTasksIsNoticed() {
    put(
        "services/c/web",
        """
        {'serviceName': 'web', 'status': 'ACTIVE', 'desiredCount': 0, 'createdAt': 1,
         'schedulingStrategy': 'REPLICA', 'deploymentConfiguration': {'maximumPercent': 100}}
        """);
    count("services", 1);
    assertThat(commit()).isEmpty();
    start("second", "two", "service:web");
    count("pending", 1);
    assertBroken(Kind.LIMIT);
  }

  @Test
  void twoTasksInOneSeatAreNoticed() {
    start("second", "two", "web");
    count("pending", 1);
    assertBroken(Kind.TWICE);
  }

  @Test
  void aGangThatStartsInPartIsNoticed() {
    start("second", "two", "pair");
    count("pending", 1);
    assertBroken(Kind.PARTED);
  }

  private Change change(Key key, @Nullable Content content) {
    return new Change(
        key, content == null ? null : Row.of(key, content, OrderId.of(order + 1)), OrderId.NONE);
  }
}
