package dev.ordinal.placer.queue;

import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One stream of calls, and what is still to be sent to it. */
public final class Client {
  /** Those that have no answer yet, by ID. */
  final Map<Long, Call> calls = new LinkedHashMap<>();

  private final Name name;
  private final Object credentials;
  private final List<Key> prefixes;
  private List<Answer> answers = new ArrayList<>();
  private List<Turn> turns = new ArrayList<>();
  private boolean isClosed;

  /**
   * What all streams of a client have in common.
   *
   * @param identity empty: none
   */
  public record Name(long id, String identity) {}

  /** The place of the call {@code id} in the order of arrival. */
  public record Turn(long id, long turn) {}

  /** Clients with equal {@code credentials} share transactions. */
  public Client(Name name, Object credentials, List<Key> prefixes) {
    this.name = name;
    this.credentials = credentials;
    this.prefixes = List.copyOf(new TreeSet<>(prefixes));
  }

  public Name name() {
    return name;
  }

  public Object credentials() {
    return credentials;
  }

  /** Those of its machines, ascending. */
  public List<Key> prefixes() {
    return prefixes;
  }

  /** Null unless it has no answer yet. */
  public @Nullable Call call(long id) {
    return calls.get(id);
  }

  /** Those that have no answer yet. */
  public Collection<Call> calls() {
    return Collections.unmodifiableCollection(calls.values());
  }

  public boolean isClosed() {
    return isClosed;
  }

  public void close() {
    isClosed = true;
  }

  public void send(Answer answer) {
    if (!isClosed) {
      answers.add(answer);
    }
  }

  void send(Turn turn) {
    turns.add(turn);
  }

  public boolean hasNews() {
    return !answers.isEmpty() || !turns.isEmpty();
  }

  public List<Answer> takeAnswers() {
    List<Answer> taken = answers;
    answers = new ArrayList<>();
    return taken;
  }

  public List<Turn> takeTurns() {
    List<Turn> taken = turns;
    turns = new ArrayList<>();
    return taken;
  }
}
