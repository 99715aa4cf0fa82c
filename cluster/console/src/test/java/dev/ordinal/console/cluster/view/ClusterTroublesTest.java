package dev.ordinal.console.cluster.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.console.view.Trouble;
import dev.ordinal.manager.diagnosis.ServiceStanding;
import dev.ordinal.manager.model.Moment;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterTroublesTest {
  @Test
  void eachTroubleOfAClusterIsNamed() {
    List<ServiceViews.Line> services =
        Stream.of(ServiceStanding.State.values())
            .map(state ->
                new ServiceViews.Line("s", "default", "s:1", false, state, 2, 1, 0, new Moment(0)))
            .toList();
    Tile.Use none = new Tile.Use(0, 0);

    assertThat(ClusterTroubles.of("c", new FleetTotals(3, 0, 2, 1, 0, none, none, none), services))
        .extracting(Trouble::title)
        .containsExactly(
            "1 of 3 instances of c have no connected agent",
            "2 of 3 instances of c have a quarantine",
            "Service s cannot replace its tasks",
            "Service s lacks tasks: 1 of 2 running",
            "The tasks of service s keep failing: 1 of 2 running",
            "The deployment of service s has failed: 1 of 2 running");
  }
}
