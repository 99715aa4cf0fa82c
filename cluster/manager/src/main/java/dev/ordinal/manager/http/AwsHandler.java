package dev.ordinal.manager.http;

import dev.ordinal.http.HttpListener;
import dev.ordinal.manager.aws.AwsCall;
import dev.ordinal.manager.aws.AwsReply;
import dev.ordinal.manager.aws.AwsServices;
import dev.ordinal.manager.cloudwatch.CloudWatchLogs;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Set;

/** Answers the requests that are signed for a service of AWS that {@link ApiHandler} lacks. */
record AwsHandler(AwsServices services, Authorizer authorizer) {
  private static final Set<String> OF_THE_API = Set.of("", "ecs", "logs", "batch");

  /** Calls of ECS, of its logs and about webhooks may be signed for any service. */
  boolean isMeant(SignedRequest request) {
    String target = request.header("x-amz-target");
    return !target.startsWith(ApiHandler.TARGET)
        && !target.startsWith(CloudWatchLogs.TARGET)
        && !request.uri().startsWith(WebhookHandler.ALL)
        && !OF_THE_API.contains(Signatures.service(request));
  }

  FullHttpResponse answer(SignedRequest request) {
    return response(
        services.answer(
            call(Signatures.service(request), request), () -> authorizer.admit(request).rights()));
  }

  static AwsCall call(String service, SignedRequest request) {
    return AwsCall.of(
        service,
        request.method() + " " + request.uri(),
        request::header,
        request.body(),
        request.endpoint());
  }

  static FullHttpResponse response(AwsReply reply) {
    FullHttpResponse response =
        HttpListener.answer(
            HttpResponseStatus.valueOf(reply.status()), reply.contentType(), reply.body());
    response.headers().set("x-amzn-RequestId", reply.requestId());
    return response;
  }
}
