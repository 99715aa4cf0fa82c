package dev.ordinal.server.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.ordinal.journal.state.Holding;
import dev.ordinal.journal.state.LeaseBounds;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Ownership;
import dev.ordinal.server.access.LeaseUse;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.RequestFailure;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityQuotasTest {
  @Test
  void whatBeganBeforeRightsWereJudged() {
    IdentityQuotas quotas = new IdentityQuotas(Map.of(), LeaseBounds.SMALL, ShareSettings.NONE);
    IdentityQuotas.Kind kind = IdentityQuotas.Kind.SUBSCRIPTIONS;
    IdentityQuotas.Reservation early =
        quotas.count(Principal.NOBODY, IdentityQuotas.Amounts.of(kind, kind.most() + 1));
    assertExhausted(
        "has 257", () -> quotas.reserve(Principal.NOBODY, IdentityQuotas.Amounts.of(kind, 1)));
    early.release();
    quotas.reserve(Principal.NOBODY, IdentityQuotas.Amounts.of(kind, 1)).release();
  }

  @Test
  void bytesThatWaitForTheLog() {
    IdentityQuotas quotas = new IdentityQuotas(Map.of(), LeaseBounds.SMALL, ShareSettings.NONE);
    IdentityQuotas.Amounts large =
        IdentityQuotas.Amounts.of(IdentityQuotas.Kind.TRANSACTION_BYTES, 4 << 20);
    IdentityQuotas.Reservation first = quotas.reserve(Principal.NOBODY, large);
    var _ = quotas.reserve(Principal.NOBODY, large);
    RequestFailure refused =
        catchThrowableOfType(RequestFailure.class, () -> quotas.reserve(Principal.NOBODY, large));
    assertThat(refused.reason()).isEqualTo(ErrorReason.OVERLOADED);
    IdentityQuotas.Amounts small =
        IdentityQuotas.Amounts.of(IdentityQuotas.Kind.TRANSACTION_BYTES, 200);
    quotas.reserve(Principal.NOBODY, small).release();
    first.release();
    quotas.reserve(Principal.NOBODY, large).release();
    assertThat(quotas.refusedCount(IdentityQuotas.Kind.TRANSACTION_BYTES)).isOne();
  }

  @Test
  void bytesOfSessions() {
    IdentityQuotas.Kind kind = IdentityQuotas.Kind.SESSION_BYTES;
    Principal hoarder = new Principal("hoarder", Long.MAX_VALUE, null);
    Holding full = new Holding(1, kind.most(), 0, 0, 0);
    IdentityQuotas quotas =
        new IdentityQuotas(Map.of(hoarder.ownerId(), full), LeaseBounds.SMALL, ShareSettings.NONE);
    Origin unacknowledged = new Origin(1, 5, 3);
    RequestFailure refused =
        catchThrowableOfType(
            RequestFailure.class, () -> quotas.requireRoomForOutcome(hoarder, unacknowledged));
    assertThat(refused.reason()).isEqualTo(ErrorReason.OVERLOADED);
    assertExhausted(
        "bytes of sessions", () -> quotas.reserve(hoarder, IdentityQuotas.Amounts.of(kind, 1)));

    quotas.requireRoomForOutcome(hoarder, new Origin(1, 5, 4));
    quotas.requireRoomForOutcome(hoarder, Origin.NONE);
    quotas.requireRoomForOutcome(Principal.NOBODY, unacknowledged);
    assertThat(quotas.refusedCount(kind)).isEqualTo(2);
  }

  private static void assertExhausted(String what, ThrowingCallable call) {
    RequestFailure refused = catchThrowableOfType(RequestFailure.class, call);
    assertThat(refused).hasMessageContaining(what);
    assertThat(refused.reason()).isEqualTo(ErrorReason.SHARE_EXHAUSTED);
  }

  @Test
  void inALargeStoreOneIdentityMayHaveAMillionLeasedKeys() {
    IdentityQuotas large = new IdentityQuotas(Map.of(), LeaseBounds.LARGE, ShareSettings.NONE);
    assertThat(
            large.hasRoom(
                Principal.NOBODY,
                IdentityQuotas.Amounts.of(new LeaseUse(1_000, 1_100_000, 200 << 20))))
        .isTrue();
    assertThat(
            large.hasRoom(
                Principal.NOBODY, IdentityQuotas.Amounts.of(new LeaseUse(1, 1_100_001, 1))))
        .isFalse();
  }

  @Test
  void theShareOfOneIdentityWinsOverThatOfEachAndTheRefusalNamesTheSetting() {
    ShareSettings settings =
        ShareSettings.parse(List.of("connections=2", " system:kube:connections = 5000"))
            .over(ShareSettings.LARGE);
    IdentityQuotas quotas = new IdentityQuotas(Map.of(), LeaseBounds.SMALL, settings);
    var many =
        IdentityQuotas.Amounts.of(IdentityQuotas.Kind.CONNECTIONS, 5_000)
            .and(IdentityQuotas.Kind.CALLS, 5_000);

    quotas.reserve(new Principal("system:kube", Long.MAX_VALUE, null), many).release();
    assertExhausted(
        "2 connections (the replica's --share connections=N)",
        () -> quotas.reserve(Principal.NOBODY, many));
  }

  @Test
  void theFullestIdentityIsMeasuredAgainstItsOwnShare() {
    IdentityQuotas.Kind kind = IdentityQuotas.Kind.LEASES;
    Principal ann = new Principal("ann", Long.MAX_VALUE, null);
    Map<Long, Holding> holdings =
        Map.of(
            ann.ownerId(),
            new Holding(0, 0, 8, 0, 0),
            Ownership.idOf("large"),
            new Holding(0, 0, 85, 0, 0),
            Ownership.NOBODY,
            new Holding(0, 0, 500, 0, 0));
    ShareSettings settings = ShareSettings.parse(List.of("leases=10", "large:leases=100"));
    IdentityQuotas quotas = new IdentityQuotas(holdings, LeaseBounds.SMALL, settings);
    assertThat(quotas.fullest(kind)).isEqualTo(new IdentityQuotas.Fullest("large", 85, 100));

    var grant = quotas.reserve(ann, IdentityQuotas.Amounts.of(kind, 1));
    assertThat(quotas.fullest(kind)).isEqualTo(new IdentityQuotas.Fullest("ann", 9, 10));
    grant.release();
    assertThat(quotas.fullest(kind).ratio()).isEqualTo(0.85);
    assertThat(quotas.fullest(IdentityQuotas.Kind.CALLS).ratio()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"watch=1", "watches", "watches=-1", "watches=1k", "calls=1,calls=2"})
  void aMistypedShareIsRefused(String typed) {
    assertThatThrownBy(() -> ShareSettings.parse(List.of(typed.split(",", -1))))
        .hasMessageStartingWith("share '");
  }
}
