package dev.ordinal.manager.http;

import dev.ordinal.http.HttpListener;
import dev.ordinal.manager.aws.StsCalls;
import dev.ordinal.manager.model.EcsException;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;

/** Answers the two requests about the tokens of tasks. Neither has a signature. */
record RoleHandler(StsCalls sts) {
  private static final String KEY_SET = "/.well-known/jwks.json";

  boolean isMeant(SignedRequest request) {
    return request.uri().equals(KEY_SET)
        || (request.header("x-amz-target").isEmpty()
            && AwsHandler.call("sts", request).operation().equals(StsCalls.OPERATION));
  }

  FullHttpResponse answer(SignedRequest request) {
    if (!request.uri().equals(KEY_SET)) {
      return AwsHandler.response(sts.answer(AwsHandler.call("sts", request)));
    }
    try {
      return HttpListener.answer(
          HttpResponseStatus.OK, "application/json", sts.tokens().keys().keySet());
    } catch (EcsException unavailable) {
      return HttpListener.text(
          HttpResponseStatus.SERVICE_UNAVAILABLE, String.valueOf(unavailable.getMessage()));
    }
  }
}
