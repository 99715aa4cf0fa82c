package dev.ordinal.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.codec.OutcomeCodec;
import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.MemoryStateStore;
import dev.ordinal.journal.transaction.Bounds;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.Snapshot;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.Horizon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The table "Do these two conflict?" of docs/concepts/transactions.md, row by row. */
final class ConflictTableTest {
  private static final Path DOCUMENT = Path.of("..", "docs", "concepts", "transactions.md");
  private static final String HEADER = "| case | first | second | conflict? | the second |";
  private static final long HISTORY = 1;
  private static final Bounds CPUS = new Bounds(0, 8);

  private final Journal journal =
      Journal.openWithoutThreads(new MemoryStateStore(Head.initial(HISTORY, Horizon.Limits.SMALL)));

  /** Of the client that made the snapshot, and commits the second transaction. */
  private long session;

  static List<List<String>> rows() throws IOException {
    return Files.readAllLines(DOCUMENT).stream()
        .dropWhile(line -> !line.equals(HEADER))
        .skip(2)
        .takeWhile(line -> line.startsWith("|"))
        .map(line -> List.of(line.substring(2, line.length() - 2).split(" \\| ", -1)))
        .toList();
  }

  @BeforeEach
  void makeTheSnapshot() {
    session = ((Outcome.SessionOpened) apply(new Command.OpenSession(1000, "", 1))).session();
    Group state =
        Group.of(
            new Operation.Put(Key.of("node/n1"), Value.of("up"), true),
            new Operation.CreateCounter(Key.of("cpu/n1"), 4, CPUS, true),
            new Operation.CreateCounter(Key.of("cpu/n2"), 8, CPUS, true));
    Outcome made =
        submit(
            new Transaction(
                new Origin(session, 1, 0), null, Mode.KEYS, Policy.ALL, List.of(state), List.of()));
    assertThat(made).isInstanceOf(Outcome.Committed.class);
  }

  @ParameterizedTest
  @MethodSource("rows")
  void theJournalAnswersAsThePageDoes(List<String> row) {
    Snapshot snapshot = new Snapshot(HISTORY, 1);
    assertThat(submit(ShortForm.parse(code(row.get(1)), snapshot, Origin.NONE)))
        .isInstanceOf(Outcome.Committed.class);
    Outcome second = submit(ShortForm.parse(code(row.get(2)), snapshot, new Origin(session, 2, 0)));
    assertThat(conflicts(second) ? "yes" : "no").isEqualTo(row.get(3));
    assertThat(inWords(second)).isEqualTo(row.get(4));
  }

  private static String code(String cell) {
    return cell.substring(1, cell.length() - 1);
  }

  private static boolean conflicts(Outcome outcome) {
    return groups(outcome).stream()
        .anyMatch(group ->
            group instanceof GroupOutcome.Rejected(Refusal refusal)
                && refusal instanceof Refusal.Conflict);
  }

  private static List<GroupOutcome> groups(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Committed(long order, List<GroupOutcome> groups) -> groups;
      case Outcome.Refused(List<GroupOutcome> groups, long currentOrder) -> groups;
      default -> throw new IllegalArgumentException("not judged: " + outcome);
    };
  }

  private static String inWords(Outcome outcome) {
    if (outcome instanceof Outcome.Refused) {
      var first = OutcomeCodec.toMessage(outcome).getRefused().getGroups(0);
      return "is refused: `" + first.getRefusal().getKind() + "`";
    }
    StringBuilder words = new StringBuilder("commits");
    List<GroupOutcome> groups = groups(outcome);
    for (int i = 0; i < groups.size(); i++) {
      switch (groups.get(i)) {
        case GroupOutcome.Accepted(int alternative, _) when alternative > 0 ->
            words.append(" with alternative ").append(alternative + 1);
        case GroupOutcome.Accepted _ -> {}
        case GroupOutcome.Rejected _ -> words.append(" without group ").append(i + 1);
        case GroupOutcome.NotJudged _ -> throw new IllegalArgumentException("not judged");
      }
    }
    return words.toString();
  }

  private Outcome submit(Transaction transaction) {
    return apply(new Command.Submit(transaction));
  }

  private Outcome apply(Command command) {
    return Commands.apply(journal, command).getFirst();
  }
}
