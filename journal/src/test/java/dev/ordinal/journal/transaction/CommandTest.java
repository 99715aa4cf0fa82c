package dev.ordinal.journal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CommandTest {
  private static Command submit(Operation operation) {
    return new Command.Submit(Transaction.blind(List.of(operation)));
  }

  private static Stream<Command> bareAndWrapped(Command... commands) {
    return Stream.of(commands)
        .flatMap(each ->
            Stream.of(each, new Command.Stamped(new Command.Judged(each, 1), Stamp.NONE, 0)));
  }

  @Test
  void whatMayDeleteManyKeysCanAmplify() {
    assertThat(
            bareAndWrapped(
                submit(new Operation.DeleteRange(KeyRange.EVERYTHING, true)),
                new Command.RevokeLease(1),
                new Command.Tick(1, 100, 0)))
        .allMatch(Command::canAmplify);
  }

  @Test
  void writesOfSingleKeysAndRenewalsCannot() {
    assertThat(
            bareAndWrapped(
                submit(new Operation.Put(Key.of("k"), Value.of("v"), true)),
                submit(new Operation.Delete(Key.of("k"), true)),
                new Command.KeepAlive(List.of(1L), List.of())))
        .noneMatch(Command::canAmplify);
  }
}
