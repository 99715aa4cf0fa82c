package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.Commands;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.StateMachine;
import dev.ordinal.journal.state.WallTimes;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Stamp;
import dev.ordinal.journal.validation.Horizon;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StoredTimesTest {
  @Test
  void theHeadKeepsItsTimesAcrossARestart() {
    Command put = Commands.put("a", "1");
    List<Command> commands =
        List.of(
            new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.V0_3)),
            new Command.Stamped(put, new Stamp(900_000, ""), 0),
            new Command.Stamped(put, new Stamp(5, ""), 0),
            new Command.Retain(new RetentionChange.MoveFloor(1)));
    StateMachine machine =
        StateMachine.open(RowStateStore.inMemory(Head.initial(1, Horizon.Limits.SMALL)));
    Head head = machine.apply(1, Digest.START, commands).changes().head();

    assertThat(MetaBytes.head(MetaBytes.encode(head)).times())
        .isEqualTo(new WallTimes(5, 900_000, List.of(2L)));
  }
}
