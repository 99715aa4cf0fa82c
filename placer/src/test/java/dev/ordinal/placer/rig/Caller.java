package dev.ordinal.placer.rig;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.Placer;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.queue.Client;
import dev.ordinal.placer.request.Request;
import dev.ordinal.placer.request.Wait;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A client that remembers what placement.proto tells it to. */
public final class Caller {
  private final Client.Name name;
  private final Key prefix;
  private final NavigableMap<Long, Request> unanswered = new TreeMap<>();
  private final Map<Long, Long> turns = new HashMap<>();
  private final Map<Long, Answer> answers = new HashMap<>();
  private Placer placer;
  private Client stream;
  private long answeredThrough;
  private long lastId;

  Caller(Client.Name name, Key prefix, Placer placer) {
    this.name = name;
    this.prefix = prefix;
    this.placer = placer;
    this.stream = placer.open(name, name.identity(), List.of(prefix), new Placer.Return(0, 0));
    this.answeredThrough = placer.answeredThrough(stream);
  }

  /** Returns the ID of the call. */
  public long place(Request request) {
    unanswered.put(++lastId, request);
    placer.submit(stream, lastId, request);
    return lastId;
  }

  public long place(Wish wish) {
    return place(wish.request());
  }

  /** Sends a waiting call again, with other needs. */
  public void change(long id, Wish wish) {
    placer.submit(stream, id, wish.request());
  }

  public void withdraw(long id) {
    placer.withdraw(stream, id);
  }

  /** Takes back a call that has been placed. */
  public void undo(long id) {
    placer.undo(stream, Objects.requireNonNull(answers.remove(id)));
  }

  /** Breaks the stream. */
  public void vanish() {
    placer.close(stream);
  }

  public @Nullable Answer answer(long id) {
    return answers.get(id);
  }

  /** Null while it has no answer. */
  public Answer.@Nullable Status status(long id) {
    Answer answer = answers.get(id);
    return answer == null ? null : answer.status();
  }

  public int unanswered() {
    return unanswered.size();
  }

  void listenTo(Placer source) {
    if (source == placer && !stream.isClosed()) {
      stream.takeTurns().forEach(turn -> turns.put(turn.id(), turn.turn()));
      for (Answer answer : stream.takeAnswers()) {
        assertThat(answers.put(answer.id(), answer)).as("the answer before %s", answer).isNull();
        unanswered.remove(answer.id());
      }
      answeredThrough = placer.answeredThrough(stream);
    }
  }

  void reopen(Placer next) {
    placer = next;
    long resentThrough = unanswered.isEmpty() ? 0 : unanswered.lastKey();
    Placer.Return from = new Placer.Return(answeredThrough, resentThrough);
    stream = next.open(name, name.identity(), List.of(prefix), from);
  }

  boolean isAccepted() {
    return placer.accepts(stream);
  }

  void resend() {
    unanswered.forEach((id, call) -> {
      Wait old = call.waits();
      Wait wait =
          new Wait(old.millis(), old.priority(), old.reservations(), turns.getOrDefault(id, 0L));
      placer.submit(stream, id, new Request(call.tasks(), call.affinity(), wait, call.wireBytes()));
    });
  }
}
