package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Scheduler;
import dev.ordinal.manager.audit.Promises;
import dev.ordinal.manager.program.Auditor;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Strategy;
import dev.ordinal.testkit.sweep.Contest;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
@Tag("long")
class RealContestIT {
  @Test
  void theInvariantsHoldWhileTheLeaderAManagerAndSchedulersAreKilled(@TempDir Path folder)
      throws Exception {
    Policy policy =
        Policy.ofWaiting((_, waiting) ->
            waiting.stream()
                .map(task -> task.run(Choice.by(new Strategy.Binpack(Strategy.Amount.CPU))))
                .toList());
    try (RealStage stage = new RealStage(folder);
        Auditor auditor = Auditor.start(stage.store().client(), Promises.NONE)) {
      stage.start(Contest.INSTANCES);
      try (Scheduler _ =
          Scheduler.start(
              stage.addresses(),
              new Scheduler.Identity(RealStage.WISHES, RealStage.REALM, RealStage.CLUSTER),
              policy)) {
        new Contest(stage, new SplittableRandom(1)).run();
      }
      assertThat(auditor.violations()).isEmpty();
      assertThat(Contest.audit(stage.store().current()).tasks())
          .anyMatch(task -> task.progress().wasPreempted());
    }
  }
}
