package dev.ordinal.manager.api;

import org.jspecify.annotations.Nullable;

/** Why one of several requested things was not found or could not be done. */
record Failure(String arn, String reason, @Nullable String detail) {
  static final String MISSING = "MISSING";

  Failure(String arn, String reason) {
    this(arn, reason, null);
  }
}
