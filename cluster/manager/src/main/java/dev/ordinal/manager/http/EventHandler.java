package dev.ordinal.manager.http;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.api.EventLines;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.EventFormat;
import dev.ordinal.manager.stream.LineStream;
import io.netty.channel.ChannelHandlerContext;
import java.util.List;
import java.util.Optional;

/**
 * Streams the events of clusters as lines of JSON, without gaps, from any order ID that the store
 * still has.
 */
record EventHandler(ApiContext site, LineStream stream, Authorizer authorizer) {
  private static final String PATH = "/events";

  /** Whether {@code request} asks for events. */
  boolean isMeant(SignedRequest request) {
    return request.uri().equals(PATH) || request.uri().startsWith(PATH + "?");
  }

  /**
   * Takes over the connection, until either side ends it.
   *
   * @throws EcsException if the request is not allowed or not valid
   */
  void open(ChannelHandlerContext context, SignedRequest request) {
    Authorizer.Admitted caller = authorizer.admit(request);
    caller.rights().requireSome(ClusterRight.READ_CLUSTER);
    long after = after(request);
    Optional<EventFormat> format = request.parameter("format").map(EventFormat::named);
    EventLines lines =
        new EventLines(format.orElse(EventFormat.CLOUDWATCH), site.realm(), caller.rights());
    stream.open(
        context,
        after,
        transition -> {
          Rights rights = authorizer.current(caller);
          if (!rights.equals(caller.rights())) {
            var _ = context.close(); // The client reconnects, and so learns of a refusal.
            return List.of();
          }
          return lines.of(
              transition, cluster -> rights.has(ClusterRight.READ_CLUSTER, cluster), site.now());
        });
  }

  private long after(SignedRequest request) {
    Optional<String> after = request.parameter("after");
    if (after.isEmpty()) {
      return site.store().current().order();
    } else if (!after.get().matches("\\d{1,18}")) {
      throw EcsException.invalid("after is an order ID, not '%s'.", after.get());
    }
    return Long.parseLong(after.get());
  }
}
