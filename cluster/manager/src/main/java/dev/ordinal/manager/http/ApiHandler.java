package dev.ordinal.manager.http;

import dev.ordinal.batch.aws.BatchApi;
import dev.ordinal.batch.protocol.SchedulerApi;
import dev.ordinal.batch.protocol.SessionTable;
import dev.ordinal.http.ErrorText;
import dev.ordinal.http.HttpListener;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.agents.AgentChannels;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.EcsApi;
import dev.ordinal.manager.api.WebhookCalls;
import dev.ordinal.manager.callers.RequestLog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.cloudwatch.CloudWatchLogs;
import dev.ordinal.manager.model.EcsException;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/** Answers requests of the AWS protocol JSON 1.1, of AWS Batch, and those about webhooks. */
final class ApiHandler {
  private static final Logger LOG = LoggerFactory.getLogger(ApiHandler.class);
  static final String TARGET = "AmazonEC2ContainerServiceV20141113.";

  private final EcsApi api;
  private final BatchApi batch;
  private final SchedulerApi schedulers;
  private final CloudWatchLogs logs;
  private final WebhookHandler webhooks;
  private final Authorizer authorizer;
  private final ClusterStore store;
  private final RequestLog log;
  private final Repeats repeats = new Repeats();

  ApiHandler(
      ApiContext site,
      AgentChannels agents,
      SessionTable sessions,
      Authorizer authorizer,
      RequestLog log) {
    this.log = log;
    this.schedulers = new SchedulerApi(site.store(), sessions);
    this.logs = new CloudWatchLogs(site, agents);
    this.api = new EcsApi(site);
    this.batch = new BatchApi(site, api);
    this.webhooks = new WebhookHandler(new WebhookCalls(site.store()));
    this.authorizer = authorizer;
    this.store = site.store();
  }

  /**
   * An answer to a client.
   *
   * @param undelivered is called if the answer cannot be delivered
   */
  record Answer(HttpResponseStatus status, String requestId, String body, Runnable undelivered) {
    FullHttpResponse response() {
      FullHttpResponse response = HttpListener.answer(status, "application/x-amz-json-1.1", body);
      response.headers().set("x-amzn-RequestId", requestId);
      return response;
    }
  }

  /** The header in which a proxy, or this listener, notes that the client used TLS. */
  static final String SCHEME = "x-forwarded-proto";

  /** Whether {@code request} is one of these. */
  boolean isMeant(SignedRequest request) {
    return request.method().equals("POST")
        || request.uri().startsWith(BatchApi.ROOT)
        || webhooks.isMeant(request);
  }

  /** Whether requests need no signature. */
  boolean isOpen() {
    return authorizer.keys().isOpen();
  }

  Answer answer(SignedRequest request) {
    String requestId = store.host().randomUuid().toString();
    String target = request.header("x-amz-target");
    String asked = target + request.uri() + request.body();
    String said = request.header("amz-sdk-invocation-id");
    String token = repeats.token(said, asked);
    Runnable undelivered = () -> repeats.unanswered(said, asked, token);
    try {
      Rights rights = authorizer.admit(request).rights();
      String body =
          log.serve(
              new RequestLog.Request(requestId, nameOf(target, request), request.body()),
              rights,
              () ->
                  webhooks.isMeant(request)
                      ? webhooks.answer(request, rights)
                      : operate(target, request, token, rights));
      return new Answer(HttpResponseStatus.OK, requestId, body, undelivered);
    } catch (EcsException expected) {
      if (expected.isOfTheService()) {
        undelivered.run();
        LOG.atWarn().addKeyValue("operation", target).setCause(expected).log("not answered");
      }
      return new Answer(status(expected), requestId, told(expected), undelivered);
    } catch (RuntimeException fault) {
      undelivered.run();
      LOG.atError().addKeyValue("operation", target).setCause(fault).log("a request failed");
      EcsException told =
          new EcsException(EcsException.Kind.SERVER, "Request %s failed.", requestId);
      return new Answer(status(told), requestId, told(told), undelivered);
    }
  }

  /** Returns the name of the operation that will run, whatever else the request names. */
  private String nameOf(String target, SignedRequest request) {
    if (webhooks.isMeant(request)) {
      return request.method() + " " + WebhookHandler.ALL;
    }
    return request.uri().startsWith(BatchApi.ROOT)
        ? batch.nameOf(request.method(), request.uri())
        : target.substring(target.indexOf('.') + 1);
  }

  private static HttpResponseStatus status(EcsException error) {
    return switch (error.kind()) {
      case SERVER -> HttpResponseStatus.INTERNAL_SERVER_ERROR;
      case WEBHOOK_NOT_FOUND -> HttpResponseStatus.NOT_FOUND;
      default -> HttpResponseStatus.BAD_REQUEST;
    };
  }

  private String operate(String target, SignedRequest request, String token, Rights rights) {
    // IDs derive from the token, so that of a team must not lead to the work of another caller.
    String own = rights.teams().isEmpty() ? token : rights.identity() + "@" + token;
    ApiRequest beside = new ApiRequest(own, request.endpoint(), atLeast(request), rights);
    if (request.uri().startsWith(BatchApi.ROOT)) {
      return batch.answer(request.method(), request.uri(), request.body(), beside);
    } else if (target.startsWith(CloudWatchLogs.TARGET)) {
      return logs.answer(target.substring(CloudWatchLogs.TARGET.length()), request.body(), rights);
    } else if (target.startsWith(TARGET) && SchedulerApi.serves(operation(target))) {
      return schedulers.answer(operation(target), request.body(), rights);
    }
    return api.answer(operation(target), request.body(), beside);
  }

  /**
   * Reads the order ID that the answer must include. Clients know such IDs from events and
   * versions.
   */
  private static long atLeast(SignedRequest request) {
    String text = request.header("x-ordinal-order");
    if (!text.isEmpty() && !text.matches("\\d{1,18}")) {
      throw EcsException.invalid("X-Ordinal-Order is an order ID, not '%s'.", text);
    }
    return text.isEmpty() ? 0 : Long.parseLong(text);
  }

  private static String operation(String target) {
    if (!target.startsWith(TARGET)) {
      throw new EcsException(
          EcsException.Kind.UNKNOWN_OPERATION,
          "The header X-Amz-Target names no operation of ECS: '%s'.",
          target);
    }
    return target.substring(TARGET.length());
  }

  private static String told(EcsException error) {
    return JsonMapper.shared()
        .writeValueAsString(
            Map.of("__type", error.kind().wireName(), "message", ErrorText.of(error.getMessage())));
  }
}
