package dev.ordinal.agent;

import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.EcsException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Repeats a call while its author is refused, as a clock, key or right may be corrected. */
record InsistentClient(ManagerClient manager, Readiness readiness) {
  private static final Logger LOG = LoggerFactory.getLogger(InsistentClient.class);
  private static final Duration PAUSE = Duration.ofSeconds(5);

  JsonNode call(String operation, Object body) throws InterruptedException {
    while (true) {
      try {
        return manager.call(operation, body);
      } catch (EcsException refused) {
        if (!refused.isOfTheCaller()) {
          throw refused;
        }
        LOG.atWarn().setCause(refused).log("the manager refuses this agent; asks again");
        readiness.refused(String.valueOf(refused.getMessage()));
        manager.host().sleep(PAUSE);
      }
    }
  }
}
