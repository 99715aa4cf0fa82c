package dev.ordinal.manager.aws;

/** An answer or an error, for HTTP. */
public record AwsReply(int status, String contentType, String requestId, String body) {}
