package dev.ordinal.manager.model;

/** Keeps the scheduler of a service from stopping one of its tasks until a time. */
public record TaskProtection(Moment expirationDate) {
  public boolean holdsAt(Moment now) {
    return now.millis() < expirationDate.millis();
  }
}
