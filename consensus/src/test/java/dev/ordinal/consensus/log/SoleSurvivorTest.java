package dev.ordinal.consensus.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.LogChange;
import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.core.SoleSurvivor;
import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.ConfigurationCodec;
import dev.ordinal.consensus.quorum.Incarnation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One disk of three goes on alone. */
class SoleSurvivorTest {
  private static final Incarnation DISK = new Incarnation(0, 2);
  private static final Configuration THREE = Configuration.ofMajorities(1, List.of(1, 2, 3));

  private final MemoryLog log = new MemoryLog(THREE);
  private final Chain chain = new Chain();

  @Test
  void whatItAcceptedIsDecidedAndItVotesAlone() {
    accept(chain.append("decided"), chain.append("accepted"), chain.append("accepted last"));

    RecoveredState alone = survive();

    assertThat(alone.decided()).isEqualTo(4);
    assertThat(alone.tail()).isEmpty();
    assertThat(alone.range().since()).isEqualTo(4);
    assertThat(alone.range().configuration().voters()).containsExactly(2);
    assertThat(alone.range().configuration().names(2, DISK)).isTrue();
    assertThat(log.read(1, 3, Long.MAX_VALUE)).isEqualTo(chain.run(1, 3));
  }

  /** Its members may be the ones that are gone. */
  @Test
  void aChangeOfTheMembersThatWasNotDecidedIsNotMade() {
    Configuration two = Configuration.ofMajorities(2, List.of(1, 3));
    LogChange before = chain.append("accepted");
    Entry stopSign = Entry.stopSign(Payload.wrap(ConfigurationCodec.encode(two)));
    accept(before, new LogChange.Append(LoggedEntry.after(chain.hashThrough(1), 2, stopSign)));

    RecoveredState alone = survive();

    assertThat(alone.decided()).isEqualTo(2);
    assertThat(alone.range().configuration().number()).isEqualTo(2);
    assertThat(alone.range().configuration().voters()).containsExactly(2);
  }

  @Test
  void aDiskThatKnowsNobodyCannotGoOn() {
    assertThatThrownBy(
            () -> SoleSurvivor.changes(RecoveredState.empty(Configuration.NONE), 2, DISK))
        .hasMessageContaining("has not received any data");
  }

  /** In one group, of which the first entry is decided. */
  private void accept(LogChange... appended) {
    Ballot ballot = new Ballot(1, 7, 1);
    log.write(1, List.of(new LogChange.SetBallots(ballot, ballot), appended[0]));
    log.write(2, List.of(appended).subList(1, appended.length));
  }

  private RecoveredState survive() {
    RecoveredState found = recovered();
    log.write(found.writeGroup() + 1, SoleSurvivor.changes(found, 2, DISK));
    return recovered();
  }

  private RecoveredState recovered() {
    return ((Opened.Clean) log.open()).recovered();
  }
}
