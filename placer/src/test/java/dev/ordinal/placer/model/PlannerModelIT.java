package dev.ordinal.placer.model;

import dev.ordinal.placer.queue.Answer;
import dev.ordinal.testsupport.Seeds;
import java.util.EnumMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
class PlannerModelIT {
  @Test
  @Tag("sweep")
  void theModelAgreesForFurtherSeeds() {
    Seeds.sweep(seed -> new Run(seed, new EnumMap<>(Answer.Status.class)).run());
  }
}
