package dev.ordinal.manager.aws;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;

/** A refusal with an error code that ECS does not have. */
final class AwsException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String code;

  @FormatMethod
  AwsException(String code, @FormatString String message, Object... words) {
    super(message.formatted(words));
    this.code = code;
  }

  @FormatMethod
  static AwsException invalid(String message, Object... words) {
    return new AwsException("InvalidParameterValue", message, words);
  }

  String code() {
    return code;
  }
}
