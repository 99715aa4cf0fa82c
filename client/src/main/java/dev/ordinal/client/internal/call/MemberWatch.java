package dev.ordinal.client.internal.call;

import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.proto.store.v1.Member;
import dev.ordinal.proto.store.v1.StatusReply;
import dev.ordinal.proto.store.v1.StatusRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Polls the member list every few seconds, so that a client keeps working when all of its initial
 * replicas are replaced. Confined to the event loop.
 */
public final class MemberWatch {
  private static final Duration PERIOD = Duration.ofSeconds(2);

  /**
   * A process beside a replica always reaches that one, so it may name a longer period. That
   * applies while the answers stay the same.
   */
  private static final Duration PERIOD_MAX =
      Duration.ofSeconds(Math.max(PERIOD.toSeconds(), Long.getLong("ordinal.members.seconds", 0)));

  /** A slow answer delays the next question, so that many clients do not keep a leader busy. */
  private static final int REST_FACTOR = 40;

  private static final long REST_NANOS_MAX = Duration.ofSeconds(10).toNanos();

  private final ClientLoop loop;
  private final Replicas replicas;
  private final Calls calls;
  private List<String> members = List.of();
  private Duration period = PERIOD;
  private long askedNanos;

  public MemberWatch(ClientLoop loop, Replicas replicas, Calls calls) {
    this.loop = loop;
    this.replicas = replicas;
    this.calls = calls;
  }

  public void start() {
    loop.after(period, this::ask);
  }

  private void ask() {
    askedNanos = loop.nanoTime();
    var _ =
        calls
            .call(
                StoreGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), Calls.Route.LEADER)
            .whenComplete(
                (reply, failure) -> loop.run(() -> answered(failure == null ? reply : null)));
  }

  private void answered(@Nullable StatusReply reply) {
    boolean isSame = reply != null && addresses(reply).equals(members);
    period = isSame ? Collections.min(List.of(PERIOD_MAX, period.plus(PERIOD))) : PERIOD;
    boolean mayChange = reply == null || (!isSame && !members.isEmpty());
    long rest = Math.min(REST_FACTOR * (loop.nanoTime() - askedNanos), REST_NANOS_MAX);
    loop.after(mayChange || rest < period.toNanos() ? period : Duration.ofNanos(rest), this::ask);
    if (reply != null) {
      members = addresses(reply);
      replicas.learn(members);
    }
  }

  private static List<String> addresses(StatusReply reply) {
    return reply.getMembersList().stream().map(Member::getAddress).toList();
  }
}
