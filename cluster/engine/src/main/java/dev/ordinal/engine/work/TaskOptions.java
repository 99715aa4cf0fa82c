package dev.ordinal.engine.work;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Attachment;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.CapacityProvider;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.manager.model.TaskRequest;
import dev.ordinal.manager.model.TaskSetup;
import dev.ordinal.manager.model.WorkOption;
import dev.ordinal.manager.placement.NoEffect;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds what a request or a service says about its tasks, besides their definition and placement.
 *
 * @param launchType null: {@code FARGATE} with a capacity provider of Fargate, else {@code EC2}
 * @param subnets recorded in the attachment of a task in network mode {@code awsvpc}
 * @param securityGroups likewise
 * @param tags all tags of each task, including propagated and managed ones
 * @param request null: a scheduler starts the tasks
 */
public record TaskOptions(
    @Nullable String launchType,
    @Nullable String platformVersion,
    @Nullable String capacityProviderName,
    boolean enableExecuteCommand,
    List<String> subnets,
    List<String> securityGroups,
    List<Tag> tags,
    @Nullable TaskRequest request) {
  public static final TaskOptions NONE = tagged(List.of());

  public TaskOptions {
    subnets = List.copyOf(subnets);
    securityGroups = List.copyOf(securityGroups);
    tags = List.copyOf(tags);
  }

  /** Returns the options of a task that has only tags. */
  public static TaskOptions tagged(List<Tag> tags) {
    return new TaskOptions(null, null, null, false, List.of(), List.of(), tags, null);
  }

  /** Returns the options of tasks that go to this capacity provider. */
  @Internal
  public TaskOptions on(String provider) {
    return new TaskOptions(
        launchType,
        platformVersion,
        provider,
        enableExecuteCommand,
        subnets,
        securityGroups,
        tags,
        request);
  }

  /** Returns the options of a scheduler's task that has waited since this time. */
  public TaskOptions queuedAt(Moment time) {
    return new TaskOptions(
        launchType,
        platformVersion,
        capacityProviderName,
        enableExecuteCommand,
        subnets,
        securityGroups,
        tags,
        new TaskRequest(null, null, null, null, time));
  }

  /**
   * Returns the setup of one task.
   *
   * @param attachmentId null: the task has no network of its own
   * @param host the attributes of its instance
   * @param noEffect the fields of its definition that have no effect there
   * @param entitlement null: the default of its group
   */
  TaskSetup setup(
      @Nullable String attachmentId,
      List<Attribute> host,
      Optional<String> noEffect,
      @Nullable Entitlement entitlement,
      TaskLimits limits) {
    WorkOptions asked =
        WorkOptions.of(
            tags.stream()
                .filter(tag -> tag.key().equals(WorkOption.ENABLE_EXECUTE_COMMAND.tag()))
                .toList());
    boolean onFargate =
        capacityProviderName != null && CapacityProvider.BUILT_IN.contains(capacityProviderName);
    return new TaskSetup(
        Objects.requireNonNullElse(launchType, onFargate ? "FARGATE" : "EC2"),
        platformVersion,
        capacityProviderName == null || onFargate
            ? capacityProviderName
            : CapacityProvider.in(host).orElse(capacityProviderName),
        named(host, "ecs.availability-zone").findFirst().map(Attribute::value).orElse(null),
        enableExecuteCommand || asked.has(WorkOption.ENABLE_EXECUTE_COMMAND),
        attachmentId == null
            ? List.of()
            : List.of(Attachment.pending(attachmentId, subnets, securityGroups)),
        Stream.concat(
                named(host, "ecs.cpu-architecture"),
                noEffect.map(fields -> Attribute.of(NoEffect.ATTRIBUTE, fields)).stream())
            .toList(),
        Objects.requireNonNullElse(request, TaskRequest.NONE),
        entitlement,
        limits);
  }

  private static Stream<Attribute> named(List<Attribute> attributes, String name) {
    return attributes.stream().filter(each -> name.equals(each.name()));
  }
}
