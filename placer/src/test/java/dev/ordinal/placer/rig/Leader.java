package dev.ordinal.placer.rig;

import dev.ordinal.journal.codec.CommandCodec;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.Commit;
import dev.ordinal.placer.Placer;
import dev.ordinal.placer.queue.Client;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Hosts a placer as the server does, one step at a time. */
public final class Leader {
  private static final int ROUNDS_MAX = 200;

  public final Placer placer;

  private final Store store;
  private final List<Caller> callers = new ArrayList<>();
  private Consumer<List<Commit>> onPlan = _ -> {};

  public Leader(Store store) {
    this(store, 1, 256 << 20);
  }

  public Leader(Store store, long seed, long bytesMax) {
    this.store = store;
    this.placer = new Placer(store.source(), seed, bytesMax);
    placer.setTime(store.now(), store.slot());
  }

  /** A leader that follows another, whose placer has seen all but the last few records. */
  public static Leader takingOver(Store store, int unseenRecords) {
    Leader next = new Leader(store, store.slot(), 256 << 20);
    next.placer.takeOver(store.order() - unseenRecords, store.now());
    return next;
  }

  /** Runs {@code listener} after each plan, before its commits take effect. */
  public void onPlan(Consumer<List<Commit>> listener) {
    onPlan = listener;
  }

  /** A new client of the machines under {@code node/}. */
  public Caller connect(String identity) {
    return connect(identity, "node/");
  }

  public Caller connect(String identity, String prefix) {
    Client.Name name = new Client.Name(store.slot() * 100 + callers.size() + 1, identity);
    Caller caller = new Caller(name, Key.of(prefix), placer);
    callers.add(caller);
    return caller;
  }

  /** Continues the stream of {@code caller} here. */
  public void reconnect(Caller caller) {
    caller.reopen(placer);
    while (!caller.isAccepted()) {
      submit(plan());
    }
    callers.remove(caller);
    callers.add(caller);
    caller.resend();
  }

  /**
   * Ends the last round, and plans the next. Its commits must be {@linkplain #submit submitted}.
   */
  public List<Commit> plan() {
    placer.setTime(store.now(), store.slot());
    while (placer.order() < store.order()) {
      store.recordsAfter(placer.order()).forEach(placer::observe);
    }
    List<Commit> commits = placer.advance();
    callers.forEach(caller -> caller.listenTo(placer));
    onPlan.accept(commits);
    return commits;
  }

  public void submit(List<Commit> commits) {
    for (Commit commit : commits) {
      // The decoder checks the limits.
      Command command =
          commit.author() == null
              ? commit.command()
              : CommandCodec.decodeSent(CommandEncoder.encodeSent(commit.transaction()));
      commit.resolve(new Commit.Decided(store.apply(command)));
    }
  }

  /** Runs rounds until the placer has nothing to do at this time. */
  public void settle() {
    for (int round = 0; round < ROUNDS_MAX; round++) {
      long before = store.slot();
      submit(plan());
      if (store.slot() == before && placer.nextAdvanceAt() > store.now()) {
        return;
      }
    }
    throw new AssertionError("the placer is still busy after %d rounds".formatted(ROUNDS_MAX));
  }

  /** Lets time pass. The placer runs only when it has asked to, and at the end. */
  public void pass(long millis) {
    long until = store.now() + millis;
    settle();
    while (store.now() < until) {
      store.tick(Math.min(until, placer.nextAdvanceAt()) - store.now());
      settle();
    }
  }
}
