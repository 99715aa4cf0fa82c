package dev.ordinal.batch.plan;

import static dev.ordinal.batch.plan.Samples.GRADE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.GpuRequirements;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.Need;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ResolvedTaskTest {
  private static final GpuNeed TWO = GpuNeed.whole(2).ofModels(List.of("T4"));

  /** With a size of the whole task, a soft limit of memory, and GPUs. */
  private static final TaskDefinition LARGE =
      GRADE.with(
          new Task.Overrides(
              List.of(
                  new Task.Overrides.OfContainer(
                      "grade", null, null, 512, 900, 800, null, GpuRequirements.of(TWO))),
              null,
              "1024",
              "2048"));

  private static Need need(TaskSettings settings) {
    JobRequest wish = JobRequest.builder("default", "grade").share("x").settings(settings).build();
    return ResolvedTask.of(Samples.job("a", wish, 0), LARGE).need();
  }

  @Test
  void theSizeOfAJobReplacesEverySizeOfItsDefinition() {
    assertThat(need(new TaskSettings(100, 200, null, null, null, null)))
        .extracting(Need::cpu, Need::memory, Need::gpu)
        .containsExactly(100L, 200L, TWO);
  }

  @Test
  void theAmountAndTheModelsOfGpusAreReplacedSeparately() {
    assertThat(gpu("0.25", List.of())).isEqualTo(GpuNeed.share(250).ofModels(List.of("T4")));
    assertThat(gpu(null, List.of("A10"))).isEqualTo(TWO.ofModels(List.of("A10")));
    assertThat(gpu("0", List.of())).isEqualTo(GpuNeed.NONE);
  }

  private static GpuNeed gpu(@Nullable String amount, List<String> models) {
    return need(new TaskSettings(null, null, amount, models, null, null)).gpu();
  }
}
