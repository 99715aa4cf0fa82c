package dev.ordinal.client;

import dev.ordinal.proto.store.v1.Member;
import dev.ordinal.proto.store.v1.StatusReply;
import dev.ordinal.proto.store.v1.StatusRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import java.time.Duration;
import java.util.List;

/**
 * Polls the member list every few seconds, so that a client keeps working when all of its initial
 * replicas are replaced. Confined to the event loop.
 */
final class MemberWatch {
  private static final Duration PERIOD = Duration.ofSeconds(2);

  private final ClientLoop loop;
  private final Replicas replicas;
  private final Calls calls;

  MemberWatch(ClientLoop loop, Replicas replicas, Calls calls) {
    this.loop = loop;
    this.replicas = replicas;
    this.calls = calls;
  }

  void start() {
    loop.after(PERIOD, this::ask);
  }

  private void ask() {
    var unused =
        calls
            .call(
                StoreGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), Calls.Route.LEADER)
            .whenComplete((reply, failure) -> {
              start();
              if (failure == null) {
                loop.run(() -> replicas.learn(addresses(reply)));
              }
            });
  }

  private static List<String> addresses(StatusReply reply) {
    return reply.getMembersList().stream().map(Member::getAddress).toList();
  }
}
