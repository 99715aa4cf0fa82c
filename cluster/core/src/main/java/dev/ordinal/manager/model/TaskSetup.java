package dev.ordinal.manager.model;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How a task was launched.
 *
 * @param launchType as requested; every task runs on a container instance
 * @param availabilityZone that of its instance
 * @param requestDigest of the request that started it, if that had a client token
 */
public record TaskSetup(
    String launchType,
    @Nullable String platformVersion,
    @Nullable String capacityProviderName,
    @Nullable String availabilityZone,
    boolean enableExecuteCommand,
    List<Attachment> attachments,
    @Nullable String requestDigest) {
  /** Of a task whose request said nothing about it. */
  public static final TaskSetup DEFAULT =
      new TaskSetup("EC2", null, null, null, false, List.of(), null);

  public TaskSetup {
    launchType = Objects.requireNonNullElse(launchType, "EC2");
    attachments = Lists.copyOrEmpty(attachments);
  }

  TaskSetup after(Task.Progress progress) {
    return with(attachments.stream().map(each -> each.after(progress)).toList(), requestDigest);
  }

  /** Without what only the manager needs. */
  TaskSetup described() {
    return with(attachments, null);
  }

  private TaskSetup with(List<Attachment> newAttachments, @Nullable String newDigest) {
    return new TaskSetup(
        launchType,
        platformVersion,
        capacityProviderName,
        availabilityZone,
        enableExecuteCommand,
        newAttachments,
        newDigest);
  }
}
