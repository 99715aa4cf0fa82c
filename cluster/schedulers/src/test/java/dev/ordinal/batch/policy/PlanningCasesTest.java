package dev.ordinal.batch.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.protocol.ProtocolJson;
import dev.ordinal.proto.scheduler.v1.Item;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.proto.scheduler.v1.Plan;
import dev.ordinal.proto.scheduler.v1.State;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The helpers make the same plans as those of the Python package, whose tests have these cases. */
class PlanningCasesTest {
  private static final Path CASES = Path.of("../../client/python/tests/planning.json");

  static Stream<Named<JsonNode>> cases() {
    return JsonMapper.shared()
        .readTree(CASES)
        .valueStream()
        .map(each -> Named.of(each.path("claim").asString(), each));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void thePlanIsAsTheCaseSays(JsonNode given) {
    State message =
        ProtocolJson.readRequest(given.path("state").toString(), State.newBuilder()).build();
    SchedulerState state = new SchedulerState();
    state.apply(message);
    state.planned(message.getRefusalsList());
    List<Job> jobs = jobs(state, given.path("order"));
    for (String call : texts(given.path("calls"))) {
      JobPlan plan =
          call.equals("arrange")
              ? arrange(state, jobs, given.path("scores"))
              : JobPlan.fill(state, jobs, call.equals("fill"));
      jobs(state, given.path("thenStart")).stream()
          .filter(job -> !plan.contains(job))
          .forEach(plan::start);
      Plan sent = plan.answering(state);
      assertThat(
              Stream.concat(
                  sent.getItemsList().stream().map(PlanningCasesTest::line),
                  Stream.of("WAKE " + Math.round(sent.getWakeAt())).filter(_ -> sent.hasWakeAt())))
          .as(call)
          .containsExactlyElementsOf(texts(given.path("plan")));
    }
  }

  private static JobPlan arrange(SchedulerState state, List<Job> jobs, JsonNode scores) {
    return scores.isMissingNode()
        ? JobPlan.arrange(state, jobs)
        : JobPlan.arrange(state, jobs, (_, host) -> scores.path(host.getId()).asDouble());
  }

  private static List<Job> jobs(SchedulerState state, JsonNode ids) {
    return texts(ids).stream()
        .flatMap(id -> state.jobs().stream().filter(job -> job.getId().equals(id)))
        .toList();
  }

  private static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asString).toList();
  }

  private static String line(Item item) {
    List<String> words =
        new ArrayList<>(
            List.of(item.getQueues() ? "QUEUE" : item.getAction().name(), item.getJob()));
    words.addAll(item.getInstancesList());
    words.addAll(item.getSparesList());
    return String.join(" ", words) + (item.hasSuccessor() ? " for " + item.getSuccessor() : "");
  }
}
