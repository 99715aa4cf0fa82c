package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks the recorded fields of the protocols, which needs no store. */
class ProtocolTest {
  @Test
  void aChangedOrMissingFieldOfTheSchedulerProtocolIsNamed() throws IOException {
    Map<String, String> facts = new TreeMap<>();
    Protocol.describe(facts);
    facts.put("field ordinal.scheduler.v1.Job 1", "string renamed");
    facts.remove("field ordinal.scheduler.v1.Job 2");

    assertThat(Release.last().surface().brokenBy(new Surface(facts)))
        .filteredOn(each -> each.contains(" ordinal.scheduler.v1."))
        .containsExactly(
            "field ordinal.scheduler.v1.Job 1 was: string id; it is: string renamed",
            "field ordinal.scheduler.v1.Job 2 is gone; it was: string name");
  }
}
