package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A machine whose agent runs tasks.
 *
 * @param deregisteredAt null also for instances that older versions deregistered
 * @param ordinalCondition null: nothing is wrong
 */
public record ContainerInstance(
    String containerInstanceArn,
    @Nullable String ec2InstanceId,
    Status status,
    @Nullable VersionInfo versionInfo,
    List<Resource> registeredResources,
    List<Attribute> attributes,
    Moment registeredAt,
    @Nullable Moment deregisteredAt,
    @Nullable InstanceCondition ordinalCondition) {
  /** The limit of custom attributes for one instance. */
  public static final int CUSTOM_ATTRIBUTES_MAX = 10;

  public ContainerInstance {
    registeredResources = Lists.copyOrEmpty(registeredResources);
    attributes = Lists.copyOrEmpty(attributes);
  }

  /** The status of an instance. */
  public enum Status {
    ACTIVE,
    /** Its tasks continue; it gets no new ones. */
    DRAINING,
    /** Deregistered. */
    INACTIVE
  }

  /** The versions of the agent and of Docker. */
  public record VersionInfo(
      @Nullable String agentVersion, @Nullable String agentHash, @Nullable String dockerVersion) {}

  @Internal
  public InstanceCondition condition() {
    return Objects.requireNonNullElse(ordinalCondition, InstanceCondition.FINE);
  }

  @Internal
  public ContainerInstance withCondition(InstanceCondition other) {
    return new ContainerInstance(
        containerInstanceArn,
        ec2InstanceId,
        status,
        versionInfo,
        registeredResources,
        attributes,
        registeredAt,
        deregisteredAt,
        other.equals(InstanceCondition.FINE) ? null : other);
  }

  /** Returns the instance as the API shows it: with an ID of EC2, and without its condition. */
  @Internal
  public ContainerInstance described() {
    return new ContainerInstance(
        containerInstanceArn,
        Ec2Ids.ofInstance(this),
        status,
        versionInfo,
        registeredResources,
        attributes,
        registeredAt,
        deregisteredAt,
        null);
  }

  /** Why it cannot run tasks; null: it can. An impaired instance counts as disconnected. */
  public @Nullable String impairment() {
    return condition().impairment();
  }

  /** The ARNs of tasks that are on the machine, but not in the store. */
  public List<String> unknownTasks() {
    return condition().unknownTasks();
  }

  /** Its quarantines and those of its GPUs, also the mere suspicions. */
  @Internal
  public List<Quarantine> quarantines() {
    return condition().quarantines();
  }

  @Internal
  public ContainerInstance withQuarantines(List<Quarantine> others) {
    return withCondition(condition().with(others));
  }

  /** Whether it is active or draining. */
  public boolean isRegistered() {
    return status != Status.INACTIVE;
  }

  public ContainerInstance with(Status other) {
    return with(other, versionInfo, registeredResources, attributes);
  }

  /** Returns the instance without a machine; its ID is not used again. */
  public ContainerInstance deregistered(Moment now) {
    return new ContainerInstance(
        containerInstanceArn,
        ec2InstanceId,
        Status.INACTIVE,
        versionInfo,
        registeredResources,
        attributes,
        registeredAt,
        now,
        null);
  }

  /** Whether it was deregistered before {@code moment}. */
  public boolean isGoneSince(Moment moment) {
    Moment gone = deregisteredAt == null ? registeredAt : deregisteredAt;
    return status == Status.INACTIVE && gone.millis() < moment.millis();
  }

  public ContainerInstance with(VersionInfo other) {
    return with(status, other, registeredResources, attributes);
  }

  /** Returns the instance with these attributes added or replaced. */
  public ContainerInstance withAttributes(List<Attribute> more) {
    SortedMap<String, Attribute> byName = byName();
    more.forEach(attribute -> byName.put(attribute.name(), attribute));
    long custom = byName.values().stream().filter(Attribute::isCustom).count();
    long before = attributes.stream().filter(Attribute::isCustom).count();
    if (custom > CUSTOM_ATTRIBUTES_MAX && custom > before) {
      throw new EcsException(
          EcsException.Kind.ATTRIBUTE_LIMIT_EXCEEDED,
          "A container instance has at most %d custom attributes.",
          CUSTOM_ATTRIBUTES_MAX);
    }
    return with(status, versionInfo, registeredResources, List.copyOf(byName.values()));
  }

  /** Returns the instance without the attributes of these names. */
  public ContainerInstance withoutAttributes(List<String> names) {
    SortedMap<String, Attribute> byName = byName();
    names.forEach(name -> byName.remove(name));
    return with(status, versionInfo, registeredResources, List.copyOf(byName.values()));
  }

  /**
   * Returns the instance with other amounts of resources.
   *
   * @param cpu units, 1,024 a core
   * @param memory MiB
   */
  public ContainerInstance with(long cpu, long memory) {
    List<Resource> resources = new ArrayList<>();
    resources.add(Resource.amount(Resource.CPU, cpu));
    resources.add(Resource.amount(Resource.MEMORY, memory));
    registeredResources.stream()
        .filter(each -> !List.of(Resource.CPU, Resource.MEMORY).contains(each.name()))
        .forEach(resources::add);
    return with(status, versionInfo, resources, attributes);
  }

  /**
   * Returns the instance after its agent has registered again as {@code fresh}. Capabilities and
   * GPUs are replaced; other attributes stay unless they are sent again.
   */
  public ContainerInstance registeredAgain(ContainerInstance fresh) {
    List<Resource> resources = new ArrayList<>(registeredResources);
    resources.removeIf(each -> each.name().equals(Resource.GPU));
    if (!fresh.gpuIds().isEmpty()) {
      resources.add(Resource.taken(Resource.GPU, fresh.gpuIds()));
    }
    return with(
            status,
            fresh.versionInfo == null ? versionInfo : fresh.versionInfo,
            resources,
            attributes.stream().filter(each -> !Capabilities.isCapability(each.name())).toList())
        .withAttributes(fresh.attributes);
  }

  /** The value of its attribute {@code ordinal.address}, which can be any text. */
  @Internal
  public Optional<String> address() {
    return attributes.stream()
        .filter(each -> each.name().equals(Attribute.ADDRESS))
        .findAny()
        .map(Attribute::value);
  }

  /** Whether it has the attribute of this name. */
  public boolean has(String attribute) {
    for (Attribute each : attributes) {
      if (each.name().equals(attribute)) {
        return true;
      }
    }
    return false;
  }

  private SortedMap<String, Attribute> byName() {
    SortedMap<String, Attribute> byName = new TreeMap<>();
    attributes.forEach(attribute -> byName.put(attribute.name(), attribute));
    return byName;
  }

  private ContainerInstance with(
      Status newStatus,
      @Nullable VersionInfo newVersion,
      List<Resource> newResources,
      List<Attribute> newAttributes) {
    return new ContainerInstance(
        containerInstanceArn,
        ec2InstanceId,
        newStatus,
        newVersion,
        newResources,
        newAttributes,
        registeredAt,
        deregisteredAt,
        ordinalCondition);
  }

  /** The IDs of its GPUs. */
  public List<String> gpuIds() {
    return registeredResources.stream()
        .filter(each -> each.name().equals(Resource.GPU))
        .flatMap(each -> Lists.copyOrEmpty(each.stringSetValue()).stream())
        .distinct()
        .toList();
  }

  /** A registered amount; 0 if it is missing. */
  public long registered(String resource) {
    return registeredResources.stream()
        .filter(each -> each.name().equals(resource))
        .mapToLong(Resource::integerValue)
        .sum();
  }
}
