package dev.ordinal.client.internal.admin;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.admin.AccessControl;
import dev.ordinal.client.admin.Admin;
import dev.ordinal.client.admin.JournalRange;
import dev.ordinal.client.admin.LeaseDirectory;
import dev.ordinal.client.admin.Membership;
import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.client.admin.Retention;
import dev.ordinal.client.admin.WaitingCalls;
import dev.ordinal.client.internal.call.Address;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.feed.RecordTail;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.proto.store.v1.StatusRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Implements {@link Admin}. */
public final class StoreAdmin implements Admin {
  private final Calls calls;
  private final Membership membership;
  private final Subscriber subscriber;

  /** Starts a subscription that ends with the client. */
  public interface Subscriber {
    Subscription subscribe(RecordTail.Span span, List<Key> prefixes, Subscription.Handler handler);
  }

  public StoreAdmin(Calls calls, ClientLoop loop, Replicas replicas, Subscriber subscriber) {
    this.calls = calls;
    this.membership = new StoreMembership(calls, loop, replicas);
    this.subscriber = subscriber;
  }

  @Override
  public ReplicaStatus status(String address) {
    return status(address, StatusRequest.getDefaultInstance());
  }

  @Override
  public ReplicaStatus status(String address, OrderId digestAt) {
    return status(address, StatusRequest.newBuilder().setDigestAt(digestAt.value()).build());
  }

  private ReplicaStatus status(String address, StatusRequest request) {
    return StatusCodec.status(
        calls.askAt(
            Address.checked(address), StoreGrpc.getStatusMethod(), request, calls.timeout()));
  }

  @Override
  public Membership membership() {
    return membership;
  }

  @Override
  public Retention retention() {
    return new StoreRetention(calls);
  }

  @Override
  public AccessControl access() {
    return new StoreAccess(calls);
  }

  @Override
  public LeaseDirectory leases() {
    return new StoreLeaseDirectory(calls);
  }

  @Override
  public WaitingCalls waitingCalls(@Nullable Key prefix, int limit) {
    return WaitingList.ask(calls, prefix, limit);
  }

  @Override
  public void read(JournalRange range, Duration timeout, Consumer<JournalRecord> reader) {
    if (range.after().isBefore(range.through())) {
      JournalReading reading = new JournalReading(calls.promiseUntilClosed(), range, reader);
      // Without an end, the replica would send megabytes of later records before it is cancelled.
      var span = new RecordTail.Span(HistoryId.ANY, range.after(), range.through(), false);
      reading.await(subscriber.subscribe(span, range.prefixes(), reading), timeout);
    }
  }
}
