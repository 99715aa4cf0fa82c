package dev.ordinal.server.etcd.gateway;

import dev.ordinal.server.etcd.call.EtcdBackend;
import dev.ordinal.server.etcd.kv.EtcdError;
import dev.ordinal.server.read.ReadCallback;
import dev.ordinal.server.read.ReadConsistency;
import dev.ordinal.server.read.ReadDeadline;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The pages that probes and clients read with GET. They need no right, and reveal no key. */
final class HealthPages {
  private final EtcdBackend backend;

  HealthPages(EtcdBackend backend) {
    this.backend = backend;
  }

  /** Returns false if there is no such page. Otherwise it answers, now or later. */
  boolean serve(QueryStringDecoder uri, HttpReply reply) {
    switch (uri.path()) {
      case "/version" -> reply.json(HttpResponseStatus.OK, versions(backend.settings().version()));
      case "/livez" -> reply.text(HttpResponseStatus.OK, "ok");
      case "/readyz" -> checkRead(reason -> ready(reason, reply));
      case "/health" -> checkHealth(uri.parameters(), reason -> health(reason, reply));
      default -> {
        return false;
      }
    }
    return true;
  }

  private static String versions(String server) {
    String cluster = server.substring(0, server.lastIndexOf('.')) + ".0";
    return "{\"etcdserver\":\"%s\",\"etcdcluster\":\"%s\"}".formatted(server, cluster);
  }

  private void checkHealth(Map<String, List<String>> query, Consumer<String> reason) {
    if (backend.isFull() && !query.getOrDefault("exclude", List.of()).contains("NOSPACE")) {
      reason.accept("ALARM NOSPACE");
    } else if (query.getOrDefault("serializable", List.of()).contains("true")) {
      reason.accept("");
    } else {
      checkRead(reason);
    }
  }

  /** Passes on why a linearizable read fails; empty if it works. */
  private void checkRead(Consumer<String> reason) {
    if (!backend.store().hasLeader()) {
      reason.accept("RAFT NO LEADER");
      return;
    }
    backend
        .store()
        .read(
            ReadConsistency.LINEARIZABLE,
            0,
            ReadDeadline.after(backend.store().health().patience()),
            new ReadCallback(
                _ -> reason.accept(""),
                _ -> reason.accept("RANGE ERROR:" + EtcdError.TIMED_OUT.text())));
  }

  private static void health(String reason, HttpReply reply) {
    reply.json(
        status(reason),
        "{\"health\":\"%b\",\"reason\":\"%s\"}".formatted(reason.isEmpty(), reason));
  }

  private static void ready(String reason, HttpReply reply) {
    reply.text(status(reason), reason.isEmpty() ? "ok" : reason);
  }

  private static HttpResponseStatus status(String reason) {
    return reason.isEmpty() ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE;
  }
}
