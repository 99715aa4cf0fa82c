package dev.ordinal.manager.launch;

import dev.ordinal.manager.model.Attachment;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.TaskSetup;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a request or a service says about its tasks, besides their definition and placement.
 *
 * @param launchType null: {@code FARGATE} with a capacity provider of Fargate, else {@code EC2}
 * @param subnets recorded in the attachment of a task in network mode {@code awsvpc}
 * @param securityGroups likewise
 * @param tags all tags of each task, including propagated and managed ones
 * @param requestDigest of the request, if it has a client token
 */
public record TaskOptions(
    @Nullable String launchType,
    @Nullable String platformVersion,
    @Nullable String capacityProviderName,
    boolean enableExecuteCommand,
    List<String> subnets,
    List<String> securityGroups,
    List<Tag> tags,
    @Nullable String requestDigest) {
  public static final TaskOptions NONE =
      new TaskOptions(null, null, null, false, List.of(), List.of(), List.of(), null);

  public TaskOptions {
    subnets = List.copyOf(subnets);
    securityGroups = List.copyOf(securityGroups);
    tags = List.copyOf(tags);
  }

  /**
   * The setup of one task.
   *
   * @param attachmentId null: the task has no network of its own
   */
  TaskSetup setup(@Nullable String attachmentId, @Nullable String availabilityZone) {
    boolean onFargate =
        "FARGATE".equals(capacityProviderName) || "FARGATE_SPOT".equals(capacityProviderName);
    return new TaskSetup(
        Objects.requireNonNullElse(launchType, onFargate ? "FARGATE" : "EC2"),
        platformVersion,
        capacityProviderName,
        availabilityZone,
        enableExecuteCommand,
        attachmentId == null
            ? List.of()
            : List.of(Attachment.pending(attachmentId, subnets, securityGroups)),
        requestDigest);
  }
}
