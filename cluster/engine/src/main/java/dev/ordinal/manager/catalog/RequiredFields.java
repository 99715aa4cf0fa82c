package dev.ordinal.manager.catalog;

import static java.util.Objects.requireNonNull;

import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.Webhook;

/** Tells records from other JSON objects, which parse too, with nulls in all fields. */
final class RequiredFields {
  private RequiredFields() {}

  /** Throws if the record lacks a field that every release writes and every reader uses. */
  static <T> T checked(T parsed) {
    switch (requireNonNull(parsed, "the row holds null")) {
      case Task task -> {
        requireNonNull(task.taskArn(), "taskArn");
        requireNonNull(task.clusterArn(), "clusterArn");
        requireNonNull(task.containerInstanceArn(), "containerInstanceArn");
        requireNonNull(task.group(), "group");
        requireNonNull(task.progress().lastStatus(), "lastStatus");
      }
      case Service service -> {
        requireNonNull(service.serviceName(), "serviceName");
        requireNonNull(service.clusterArn(), "clusterArn");
        requireNonNull(service.status(), "status");
      }
      case Webhook webhook -> {
        requireNonNull(webhook.name(), "name");
        requireNonNull(webhook.url(), "url");
        requireNonNull(webhook.format(), "format");
      }
      default -> {}
    }
    return parsed;
  }
}
