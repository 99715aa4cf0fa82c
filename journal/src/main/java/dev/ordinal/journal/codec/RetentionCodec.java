package dev.ordinal.journal.codec;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.retention.RetentionPolicy;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.proto.store.v1.HoldRefused;
import dev.ordinal.proto.store.v1.PlaceHold;

/** Changes of retention as the log holds them, and their outcomes. */
public final class RetentionCodec {
  private RetentionCodec() {}

  static dev.ordinal.proto.store.v1.RetentionChange toMessage(RetentionChange change) {
    var message = dev.ordinal.proto.store.v1.RetentionChange.newBuilder();
    switch (change) {
      case RetentionChange.SetPolicy(RetentionPolicy policy) ->
          message.setPolicy(toMessage(policy));
      case RetentionChange.MoveFloor(long order) -> message.getMoveFloorBuilder().setOrder(order);
      case RetentionChange.PlaceHold(String name, long order, long leaseMillis) ->
          message.getPlaceHoldBuilder().setName(name).setOrder(order).setLeaseMillis(leaseMillis);

      case RetentionChange.ReleaseHold(String name) ->
          message.getReleaseHoldBuilder().setName(name);
    }
    return message.build();
  }

  public static dev.ordinal.proto.store.v1.RetentionPolicy toMessage(RetentionPolicy policy) {
    return dev.ordinal.proto.store.v1.RetentionPolicy.newBuilder()
        .setOrdersMax(policy.ordersMax())
        .setBytesMax(policy.bytesMax())
        .setAgeMillisMax(policy.ageMillisMax())
        .build();
  }

  /** Throws {@link IllegalArgumentException} if {@code message} is no change. */
  static Command fromMessage(dev.ordinal.proto.store.v1.RetentionChange message) {
    return switch (message.getKindCase()) {
      case POLICY ->
          new Command.Retain(
              new RetentionChange.SetPolicy(
                  new RetentionPolicy(
                      message.getPolicy().getOrdersMax(),
                      message.getPolicy().getBytesMax(),
                      message.getPolicy().getAgeMillisMax())));
      case MOVE_FLOOR ->
          new Command.Retain(
              new RetentionChange.MoveFloor(order(message.getMoveFloor().getOrder())));
      case PLACE_HOLD -> {
        PlaceHold place = message.getPlaceHold();
        yield new Command.Retain(
            new RetentionChange.PlaceHold(
                name(place.getName()), place.getOrder(), place.getLeaseMillis()));
      }
      case RELEASE_HOLD ->
          new Command.Retain(new RetentionChange.ReleaseHold(message.getReleaseHold().getName()));
      case COUNT_WRITES -> new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.V0_2));
      case KIND_NOT_SET ->
          throw new IllegalArgumentException("a change of retention needs a kind known here");
    };
  }

  private static String name(String name) {
    if (name.isEmpty()) {
      throw new IllegalArgumentException("a hold needs a name");
    }
    return name;
  }

  private static long order(long order) {
    if (order < 0) {
      throw new IllegalArgumentException(
          "an order ID is at most 2^63 - 1, was " + Long.toUnsignedString(order));
    }
    return order;
  }

  static HoldRefused toMessage(Outcome.HoldRefused refused) {
    return HoldRefused.newBuilder()
        .setReason(HoldRefused.Reason.valueOf(refused.reason().name()))
        .setFloor(refused.floor())
        .setCurrentOrder(refused.currentOrder())
        .build();
  }

  /** Throws {@link IllegalArgumentException} if its reason is not known here. */
  static Outcome.HoldRefused fromMessage(HoldRefused message) {
    var reason = Outcome.HoldRefused.Reason.valueOf(message.getReason().name());
    return new Outcome.HoldRefused(reason, message.getFloor(), message.getCurrentOrder());
  }
}
