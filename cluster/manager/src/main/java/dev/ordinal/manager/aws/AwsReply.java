package dev.ordinal.manager.aws;

import java.nio.ByteBuffer;
import java.util.Map;

/** The HTTP status, the headers and the body of an answer. */
public record AwsReply(int status, Map<String, String> headers, ByteBuffer body) {}
