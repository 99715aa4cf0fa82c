package dev.ordinal.chaos.history;

import java.util.List;
import java.util.stream.Stream;

/** All judgments. */
public final class Judges {
  private Judges() {}

  /** Everything that any judge finds wrong with {@code history}. */
  public static List<Anomaly> judge(History history) {
    return judge(
        history,
        Stream.concat(JournalJudge.judge(history).stream(), PlacerJudge.judge(history).stream())
            .toList());
  }

  /**
   * Judges a history without the journal, for a store that did not recover: its journal could not
   * be read completely.
   */
  public static List<Anomaly> judgeWithoutJournal(History history) {
    return judge(history, List.of());
  }

  /** A wrong sum comes first, because it explains the wrong effects and reads that it causes. */
  private static List<Anomaly> judge(History history, List<Anomaly> ofJournal) {
    return Stream.of(
            PoolJudge.judge(history),
            ofJournal,
            AppendJudge.judge(history),
            RegisterJudge.judge(history))
        .flatMap(List::stream)
        .toList();
  }
}
