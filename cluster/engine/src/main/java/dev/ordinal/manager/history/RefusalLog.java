package dev.ordinal.manager.history;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.catalog.ChangeRecord;
import dev.ordinal.manager.model.EcsException;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** Records the requests that lack a right. Thread-safe. */
public final class RefusalLog {
  /** A program that repeats a refused call must not load the store. */
  private static final int OF_CALLER_A_MINUTE = 60;

  private static final long MINUTE_MILLIS = 60_000;

  private final OrdinalClient client;
  private final LongAdder dropped = new LongAdder();
  private final Multiset<String> callers = HashMultiset.create();
  private long minute;

  public RefusalLog(OrdinalClient client) {
    this.client = client;
  }

  /** Serves a request, and records its refusal without waiting for the store. */
  public <T, X extends Throwable> T serve(Attribution request, ScopedValue.CallableOp<T, X> body)
      throws X {
    try {
      return request.serve(body);
    } catch (EcsException refusal) {
      if (refusal.kind() == EcsException.Kind.ACCESS_DENIED) {
        record(request, String.valueOf(refusal.getMessage()));
      }
      throw refusal;
    }
  }

  private void record(Attribution request, String message) {
    if (!hasTurn(request.caller())) {
      dropped.increment();
      return;
    }
    String cause = message.split("\\. ", 2)[0];
    var _ =
        client
            .commitAsync(request.recordOf(ChangeRecord.Kind.REFUSAL, List.of(), cause))
            .thenAccept(outcome -> dropped.add(outcome instanceof Outcome.Committed ? 0 : 1));
  }

  private synchronized boolean hasTurn(String caller) {
    long now = client.host().clock().millis() / MINUTE_MILLIS;
    if (now != minute) {
      minute = now;
      callers.clear();
    }
    return callers.add(caller, 1) < OF_CALLER_A_MINUTE;
  }

  /** Returns how many refusals have no record. */
  public long dropped() {
    return dropped.sum();
  }
}
