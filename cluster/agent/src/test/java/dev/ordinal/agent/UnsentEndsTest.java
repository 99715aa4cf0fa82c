package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UnsentEndsTest {
  private final Identity identity = new Identity(Optional.empty());

  private UnsentEnds ofNextAgent() {
    return new UnsentEnds(identity, Map.of());
  }

  @Test
  void anEndThatAManagerNeedsStaysSavedUntilItIsAcknowledged() throws IOException {
    TaskReport end = new TaskReport(TaskStatus.STOPPED, null, List.of());
    Object file = Map.of("ends", Map.of("needed", end, "stale", end));
    identity.writeEnds(Optional.of(Times.MILLIS.mapper().writeValueAsString(file)));
    UnsentEnds ends = ofNextAgent();
    List<String> shared = new ArrayList<>();
    ends.shareWith((task, _) -> shared.add(task));
    assertThat(shared).containsExactly("needed", "stale");
    assertThat(ends.claim("needed")).isPresent();

    shared.forEach(ends::expire);
    ends.save();
    assertThat(ofNextAgent().has("needed")).isTrue();
    assertThat(ofNextAgent().has("stale")).isFalse();

    ends.acknowledge("needed");
    assertThat(identity.readEnds()).isEmpty();
  }
}
