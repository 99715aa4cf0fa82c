package dev.ordinal.manager.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How a task was launched.
 *
 * @param launchType as requested; every task runs on a container instance
 * @param availabilityZone that of its instance
 * @param attributes the CPU architecture of its instance, if known, and what a stopped task has
 *     used
 * @param entitlement null: the default of its group; is stored, but not described
 * @param limits null: none; is stored, but not described
 */
public record TaskSetup(
    String launchType,
    @Nullable String platformVersion,
    @Nullable String capacityProviderName,
    @Nullable String availabilityZone,
    boolean enableExecuteCommand,
    List<Attachment> attachments,
    List<Attribute> attributes,
    @JsonUnwrapped TaskRequest request,
    @Nullable Entitlement entitlement,
    @Nullable TaskLimits limits) {
  /** Of a task whose request said nothing about it. */
  public static final TaskSetup DEFAULT =
      new TaskSetup(
          "EC2", null, null, null, false, List.of(), List.of(), TaskRequest.NONE, null, null);

  public TaskSetup {
    launchType = Objects.requireNonNullElse(launchType, "EC2");
    attachments = Lists.copyOrEmpty(attachments);
    attributes = Lists.copyOrEmpty(attributes);
    limits = TaskLimits.NONE.equals(limits) ? null : limits;
  }

  @Internal
  public TaskSetup withAttributes(List<Attribute> others) {
    return new TaskSetup(
        launchType,
        platformVersion,
        capacityProviderName,
        availabilityZone,
        enableExecuteCommand,
        attachments,
        others,
        request,
        entitlement,
        limits);
  }

  TaskSetup after(Task.Progress progress) {
    return with(
        availabilityZone,
        attachments.stream().map(each -> each.after(progress)).toList(),
        request,
        entitlement,
        limits);
  }

  /** Without what only the manager needs. */
  TaskSetup described(Task task) {
    // Amazon always sends a zone, and clients rely on that.
    String zone =
        availabilityZone != null
            ? availabilityZone
            : Realm.of(task.taskArn()).map(realm -> realm.region() + "a").orElse(null);
    return with(
        zone,
        attachments.stream().map(each -> each.described(task)).toList(),
        new TaskRequest(null, request.referenceId(), request.networkConfiguration()),
        null,
        null);
  }

  private TaskSetup with(
      @Nullable String zone,
      List<Attachment> newAttachments,
      TaskRequest newRequest,
      @Nullable Entitlement newEntitlement,
      @Nullable TaskLimits newLimits) {
    return new TaskSetup(
        launchType,
        platformVersion,
        capacityProviderName,
        zone,
        enableExecuteCommand,
        newAttachments,
        attributes,
        newRequest,
        newEntitlement,
        newLimits);
  }
}
