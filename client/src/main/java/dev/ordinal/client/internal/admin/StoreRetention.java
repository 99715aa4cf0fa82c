package dev.ordinal.client.internal.admin;

import dev.ordinal.client.OrderId;
import dev.ordinal.client.RetainedRange;
import dev.ordinal.client.admin.Retention;
import dev.ordinal.client.admin.RetentionPolicy;
import dev.ordinal.client.admin.RetentionStatus;
import dev.ordinal.client.internal.call.Address;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.proto.store.v1.ChangeRetentionRequest;
import dev.ordinal.proto.store.v1.MoveFloor;
import dev.ordinal.proto.store.v1.PlaceHold;
import dev.ordinal.proto.store.v1.ReleaseHold;
import dev.ordinal.proto.store.v1.RetentionChange;
import dev.ordinal.proto.store.v1.RetentionGrpc;
import dev.ordinal.proto.store.v1.RetentionReply;
import dev.ordinal.proto.store.v1.SetQuota;
import dev.ordinal.proto.store.v1.ShowRetentionRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Implements {@link Retention}: reads go to any replica, changes to the leader. */
final class StoreRetention implements Retention {
  private final Calls calls;

  StoreRetention(Calls calls) {
    this.calls = calls;
  }

  @Override
  public RetentionStatus status() {
    return status(
        calls.ask(
            RetentionGrpc.getShowMethod(),
            ShowRetentionRequest.getDefaultInstance(),
            Calls.Route.ANY));
  }

  @Override
  public RetentionStatus status(String address) {
    return status(
        calls.askAt(
            Address.checked(address),
            RetentionGrpc.getShowMethod(),
            ShowRetentionRequest.getDefaultInstance(),
            calls.timeout()));
  }

  @Override
  public RetentionStatus setPolicy(RetentionPolicy policy) {
    return change(
        RetentionChange.newBuilder()
            .setPolicy(
                dev.ordinal.proto.store.v1.RetentionPolicy.newBuilder()
                    .setOrdersMax(policy.ordersMax())
                    .setBytesMax(policy.bytesMax())
                    .setAgeMillisMax(policy.ageMax().toMillis())));
  }

  @Override
  public void setQuota(long bytes) {
    ChangeRetentionRequest request =
        ChangeRetentionRequest.newBuilder()
            .setSetQuota(SetQuota.newBuilder().setBytes(bytes))
            .build();
    calls.ask(RetentionGrpc.getChangeMethod(), request, Calls.Route.LEADER);
  }

  @Override
  public RetentionStatus moveFloor(OrderId order) {
    return change(
        RetentionChange.newBuilder().setMoveFloor(MoveFloor.newBuilder().setOrder(order.value())));
  }

  @Override
  public RetentionStatus hold(String name, OrderId order, Duration lifetime) {
    return change(
        RetentionChange.newBuilder()
            .setPlaceHold(
                PlaceHold.newBuilder()
                    .setName(name)
                    .setOrder(order.value())
                    .setLeaseMillis(lifetime.toMillis())));
  }

  @Override
  public RetentionStatus release(String name) {
    return change(
        RetentionChange.newBuilder().setReleaseHold(ReleaseHold.newBuilder().setName(name)));
  }

  /** Every change is idempotent, so it is safe to retry. */
  private RetentionStatus change(RetentionChange.Builder change) {
    ChangeRetentionRequest request = ChangeRetentionRequest.newBuilder().setChange(change).build();
    return status(calls.ask(RetentionGrpc.getChangeMethod(), request, Calls.Route.LEADER));
  }

  private static RetentionStatus status(RetentionReply reply) {
    var collection = reply.getCollection();
    return new RetentionStatus(
        reply.getNode(),
        new RetainedRange(OrderId.of(reply.getFloor()), OrderId.of(reply.getCurrentOrder())),
        Duration.ofMillis(reply.getClockMillis()),
        new RetentionPolicy(
            reply.getPolicy().getOrdersMax(),
            reply.getPolicy().getBytesMax(),
            Duration.ofMillis(reply.getPolicy().getAgeMillisMax())),
        reply.getHoldsList().stream().map(StoreRetention::hold).toList(),
        new RetentionStatus.Collection(
            OrderId.of(collection.getThrough()),
            collection.getRemoved(),
            Duration.ofNanos(TimeUnit.MICROSECONDS.toNanos(collection.getLongestWaitMicros()))));
  }

  private static RetentionStatus.Hold hold(dev.ordinal.proto.store.v1.Hold hold) {
    return new RetentionStatus.Hold(
        hold.getName(),
        OrderId.of(hold.getOrder()),
        hold.hasUntilMillis()
            ? Optional.of(Duration.ofMillis(hold.getUntilMillis()))
            : Optional.empty());
  }
}
