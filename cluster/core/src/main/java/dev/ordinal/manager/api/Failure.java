package dev.ordinal.manager.api;

/** Why one of several requested things was not found or could not be done. */
record Failure(String arn, String reason) {
  static final String MISSING = "MISSING";
}
