package dev.ordinal.manager.api;

import com.google.common.base.Strings;
import dev.ordinal.engine.preemption.ReplacementReservations;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.ProviderRows;
import dev.ordinal.manager.catalog.StoreErrors;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.ContainerInstance.Status;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.network.MachineReport;
import dev.ordinal.manager.network.Provided;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Registers container instances, also those whose agent has restarted. */
record Registration(ApiContext site) {
  record Register(
      @Nullable String cluster,
      @Nullable String containerInstanceArn,
      @Nullable String instanceIdentityDocument,
      @Nullable List<Resource> totalResources,
      ContainerInstance.@Nullable VersionInfo versionInfo,
      @Nullable List<Attribute> attributes,
      @Nullable List<Device> platformDevices,
      @Nullable List<Tag> tags,
      @Nullable String clientToken) {
    /** The amounts and ports, and the IDs of GPUs as the resource {@code GPU}. */
    private List<Resource> resources() {
      List<Resource> all = new ArrayList<>(ApiRequest.given(totalResources, "totalResources"));
      List<String> gpus =
          ApiRequest.orEmpty(platformDevices).stream().map(Device::gpuId).distinct().toList();
      if (!gpus.isEmpty()) {
        all.removeIf(each -> each.name().equals(Resource.GPU));
        all.add(Resource.taken(Resource.GPU, gpus));
      }
      return all;
    }
  }

  record Device(@Nullable String id, @Nullable String type) {
    private String gpuId() {
      if (!Resource.GPU.equals(type)) {
        throw EcsException.invalid(
            "The type of a platform device is %s, not %s.", Resource.GPU, type);
      }
      return ApiRequest.given(id, "The id of a platform device");
    }
  }

  /** The instance identity document of EC2. */
  record Identity(
      @Nullable String instanceId,
      @Nullable String availabilityZone,
      @Nullable String instanceType,
      @Nullable String imageId) {
    private List<Attribute> attributes() {
      return Stream.of(
              Attribute.of("ecs.availability-zone", availabilityZone),
              Attribute.of("ecs.instance-type", instanceType),
              Attribute.of("ecs.ami-id", imageId))
          .filter(attribute -> attribute.value() != null)
          .toList();
    }
  }

  /** Registers a new instance or updates a known one. */
  InstanceCalls.One register(Register asked, ApiRequest request) {
    String cluster = Cluster.nameIn(asked.cluster());
    Catalog seen = site.store().current();
    String newId = newId(asked, request, seen);
    Identity identity = identity(asked.instanceIdentityDocument());
    List<Attribute> attributes = new ArrayList<>(identity.attributes());
    ApiRequest.orEmpty(asked.attributes())
        .forEach(attribute -> attributes.add(attribute.checked()));
    ContainerInstance described =
        new ContainerInstance(
                seen.arnFormat(site.realm()).instance(cluster, newId),
                identity.instanceId(),
                Status.ACTIVE,
                asked.versionInfo(),
                asked.resources(),
                List.of(),
                site.now(),
                null,
                null)
            .withAttributes(attributes);
    MixedCluster mixed = new MixedCluster(site, cluster);
    ContainerInstance fresh =
        mixed.marked(described, known(seen, cluster, asked.containerInstanceArn()));
    for (String resource : List.of(Resource.CPU, Resource.MEMORY)) {
      long amount = fresh.registered(resource);
      if (amount < 0 || amount > Integer.MAX_VALUE) {
        throw EcsException.invalid("%d is not a valid amount of %s.", amount, resource);
      }
    }
    String id =
        changeKeepingRoom(keepsRoom ->
            site.change(draft -> {
              if (isDeregistered(draft, cluster, newId)) {
                return newId; // This is a late copy of the request that has created it.
              }
              String stored = store(draft, asked, newId, fresh);
              if (keepsRoom && draft.registered(cluster, stored).isEmpty()) {
                new ReplacementReservations(seen, draft).onNewInstance(cluster, stored, fresh);
              }
              AgentKeys.bind(request.rights(), draft, cluster, stored);
              return stored;
            }));
    mixed.markAll();
    Catalog now = site.store().latest();
    return new InstanceCalls.One(
        DescribedInstance.of(now.instanceState(cluster, id).orElseThrow(), now, List.of("TAGS")));
  }

  /** Requests with the same token get the same ID, until that instance is deregistered. */
  private static String newId(Register asked, ApiRequest request, Catalog seen) {
    if (Strings.isNullOrEmpty(asked.clientToken())) {
      return request.newId(0);
    }
    String cluster = Cluster.nameIn(asked.cluster());
    String id = TaskTemplate.id("instance/%s/%s".formatted(cluster, asked.clientToken()), 0);
    return isDeregistered(seen, cluster, id) ? request.newId(0) : id;
  }

  private static boolean isDeregistered(Catalog seen, String cluster, String id) {
    return seen.instance(cluster, id).filter(each -> !each.isRegistered()).isPresent();
  }

  /**
   * Below the store's feature level 0.10, capacity for daemons takes a lease. An instance must
   * register even if the store has none left.
   */
  private static String changeKeepingRoom(Function<Boolean, String> change) {
    try {
      return change.apply(true);
    } catch (EcsException failure) {
      if (!StoreErrors.lacksLease(failure)) {
        throw failure;
      }
      return change.apply(false);
    }
  }

  /** Returns the ID of the instance. */
  private static String store(Draft draft, Register asked, String newId, ContainerInstance fresh) {
    String cluster = draft.activeCluster(asked.cluster());
    String id = known(draft, cluster, asked).orElse(newId);
    ProviderRows.noteAttributes(draft, cluster, fresh.attributes());
    ResourceName name = ResourceName.ofInstance(cluster, id);
    draft.setTags(name, Tags.with(draft.tags(name), ApiRequest.orEmpty(asked.tags())));
    // If this request is a retry, the first one has created the instance.
    if (draft.registered(cluster, id).isPresent()) {
      draft.put(cluster, id, resized(draft, cluster, id, fresh).registeredAgain(fresh));
    } else {
      // It gets no task with a file system before it has found that.
      draft.put(
          cluster,
          id,
          Provided.marked(fresh, FeatureRows.of(draft, cluster), MachineReport.NONE, false));
      draft.createRoom(cluster, id, fresh, taken(fresh));
      draft.count(cluster, ClusterCounter.INSTANCES, 1);
    }
    return id;
  }

  /**
   * The registered instance that the request names. If there is none, Ordinal's agent takes a new
   * one. Amazon's agent, the only one that sends a token, keeps its ARN and would never connect.
   */
  private static Optional<String> known(Draft draft, String cluster, Register asked) {
    String arn = Strings.nullToEmpty(asked.containerInstanceArn());
    Optional<String> known = known(draft, cluster, arn);
    if (known.isEmpty() && !arn.isEmpty() && asked.clientToken() != null) {
      throw EcsException.client(
          "Container instance %s is inactive. Delete the agent's data to register it anew.", arn);
    }
    return known;
  }

  private static Optional<String> known(Catalog seen, String cluster, @Nullable String named) {
    String arn = Strings.nullToEmpty(named);
    return Optional.of(Realm.name(Realm.Kind.CONTAINER_INSTANCE, arn))
        .filter(_ -> Realm.mayBeIn(cluster, Realm.Kind.CONTAINER_INSTANCE, arn))
        .filter(id -> seen.registered(cluster, id).isPresent());
  }

  /**
   * A machine may return with other amounts of memory or CPU, for example with another kernel. The
   * instance keeps at least what its tasks use.
   */
  private static ContainerInstance resized(
      Draft draft, String cluster, String id, ContainerInstance now) {
    ContainerInstance present = draft.instance(cluster, id).orElseThrow();
    long cpu = present.registered(Resource.CPU);
    long memory = present.registered(Resource.MEMORY);
    if (cpu == now.registered(Resource.CPU) && memory == now.registered(Resource.MEMORY)) {
      return present;
    }
    Free free = draft.instanceState(cluster, id).orElseThrow().free();
    ContainerInstance resized =
        present.with(
            Math.max(now.registered(Resource.CPU), cpu - free.cpu()),
            Math.max(now.registered(Resource.MEMORY), memory - free.memory()));
    draft.resizeRoom(cluster, id, present, resized);
    return resized;
  }

  private static Identity identity(@Nullable String document) {
    return document == null || document.isBlank()
        ? new Identity(null, null, null, null)
        : ApiRequest.JSON.read(document, Identity.class);
  }

  private static List<Port> taken(ContainerInstance instance) {
    List<Port> taken = new ArrayList<>();
    for (Resource resource : instance.registeredResources()) {
      boolean udp = Resource.PORTS_UDP.equals(resource.name());
      if (resource.stringSetValue() != null && (udp || Resource.PORTS.equals(resource.name()))) {
        resource.stringSetValue().forEach(text -> taken.add(port(udp, text)));
      }
    }
    return taken.stream().distinct().toList();
  }

  private static Port port(boolean udp, String text) {
    try {
      return new Port(udp ? Port.Protocol.UDP : Port.Protocol.TCP, Integer.parseInt(text));
    } catch (NumberFormatException e) {
      throw EcsException.invalid("'%s' is not a port number.", text);
    }
  }
}
