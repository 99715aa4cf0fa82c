package dev.ordinal.manager.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How a task was launched.
 *
 * @param launchType as requested; every task runs on a container instance
 * @param availabilityZone that of its instance
 * @param attributes the CPU architecture of its instance, if known
 */
public record TaskSetup(
    String launchType,
    @Nullable String platformVersion,
    @Nullable String capacityProviderName,
    @Nullable String availabilityZone,
    boolean enableExecuteCommand,
    List<Attachment> attachments,
    List<Attribute> attributes,
    @JsonUnwrapped TaskRequest request) {
  /** Of a task whose request said nothing about it. */
  public static final TaskSetup DEFAULT =
      new TaskSetup("EC2", null, null, null, false, List.of(), List.of(), TaskRequest.NONE);

  public TaskSetup {
    launchType = Objects.requireNonNullElse(launchType, "EC2");
    attachments = Lists.copyOrEmpty(attachments);
    attributes = Lists.copyOrEmpty(attributes);
  }

  TaskSetup after(Task.Progress progress) {
    return with(attachments.stream().map(each -> each.after(progress)).toList(), request);
  }

  /** Without what only the manager needs. */
  TaskSetup described() {
    return with(
        attachments, new TaskRequest(null, request.referenceId(), request.networkConfiguration()));
  }

  private TaskSetup with(List<Attachment> newAttachments, TaskRequest newRequest) {
    return new TaskSetup(
        launchType,
        platformVersion,
        capacityProviderName,
        availabilityZone,
        enableExecuteCommand,
        newAttachments,
        attributes,
        newRequest);
  }
}
