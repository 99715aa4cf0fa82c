package dev.ordinal.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.kit.Submission;
import dev.ordinal.kit.TaskQueue;
import dev.ordinal.kit.WaitingTask;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.TaskStatus;
import org.junit.jupiter.api.Test;

class CatalogBuilderTest {
  record Bid(int price) {}

  private final CatalogBuilder builder = new CatalogBuilder().definition("web", 400, 100);

  @Test
  void theCatalogHasWhatWasAddedAndTheSameIdsEachTime() {
    Shelf<Bid> bids = Shelf.user("bids", Bid.class);
    Catalog seen =
        builder
            .instance(InstanceSpec.of(1_000, 1_000), "web", "web")
            .waiting("mine", "next", Submission.of("web"))
            .row(bids, "night", new Bid(7))
            .build();

    assertThat(seen.forPlacement("default"))
        .isEqualTo(builder.build().forPlacement("default"))
        .singleElement()
        .matches(instance -> instance.isAgentConnected() && instance.free().cpu() == 200);
    assertThat(seen.tasks("default"))
        .hasSize(2)
        .allMatch(task -> task.value().progress().lastStatus() == TaskStatus.RUNNING);
    assertThat(new TaskQueue("default", "mine").waiting(seen))
        .extracting(WaitingTask::name)
        .containsExactly("next");
    assertThat(seen.all(bids)).containsExactly(new Bid(7));
  }

  @Test
  void anOverbookedInstanceIsRefused() {
    assertThatThrownBy(builder.instance(InstanceSpec.of(100, 100).withName("tiny"), "web")::build)
        .hasMessage("a task of web does not fit on tiny: RESOURCE:CPU");
  }
}
