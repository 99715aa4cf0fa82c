package dev.ordinal.manager.catalog;

import com.google.common.base.Strings;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.scheduler.chain.Port;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kinds of records. All keys are {@code ecs/KIND/…}; cluster/README.md has the table. */
@Internal
public enum Keys {
  CLUSTERS,
  CLUSTER_SETTINGS,
  CAPACITY_PROVIDERS,
  /** Counters of clusters. */
  COUNTS,
  /** The quotas, paused schedulers and preemption setting of a cluster. */
  SHARING,
  /** Counters of what the shares with a quota use. */
  USAGE,
  /** Counters of what the {@link Archive} holds. */
  ARCHIVE_SIZE,

  /** The last repair of a cluster's counters; keeps two repairs from making the same correction. */
  REPAIRS,
  INSTANCES,
  /** Counters of free CPU units, and of free memory in MiB. */
  FREE,
  /** Ports in use. */
  PORTS,
  /** GPUs in use; see {@link Gpus}. */
  GPUS,
  /** Exist while the agent is connected; attached to a lease of its manager. */
  AGENTS,
  /** The addresses of managers; attached to their leases. */
  MANAGERS,
  TASKS,
  /** The tasks on an instance, until they have stopped. */
  PLACED,
  /** The last task of a group started on an instance; guards starts that must be alone there. */
  ALONE,
  /** By the hash of their owner; see {@link ReservationRows}. */
  RESERVATIONS,
  /** The stamps of instances that have reservations. */
  RESERVED,
  SERVICES,
  /** The targets of services. */
  TARGETS,
  /** The number of the last revision. */
  FAMILIES,
  DEFINITIONS,
  /** By kind of resource, cluster and name. */
  TAGS,
  /** The scale-in protection of tasks. */
  PROTECTED,
  /** Account settings. */
  SETTINGS,
  WEBHOOKS,
  /** The positions of webhooks. */
  POSTED,
  /** Exist while the scheduler runs. Its copies share the name. */
  SCHEDULERS,
  /** The lock of the manager that posts events to webhooks. */
  POSTER;

  /** The prefix of all keys. */
  public static final Key ROOT = Key.of(Keys.ROOT_TEXT);

  private static final String ROOT_TEXT = "ecs/";

  /** The last parts of the keys of {@link #FREE}. */
  static final String CPU = "cpu";

  static final String MEMORY = "memory";

  private static final Map<String, Keys> BY_WORD =
      Stream.of(values()).collect(Collectors.toMap(kind -> kind.word, kind -> kind));

  private static final int REVISION_DIGITS = 10;

  private static final List<String> OF_INSTANCES =
      Stream.of(INSTANCES, FREE, PORTS, AGENTS, PLACED).map(kind -> kind.word).toList();

  public static final int PART_LENGTH_MAX = 300;

  /** Enough for a key with two IDs. */
  private static final int USUAL_LENGTH = 112;

  private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');

  /** The record with these names. */
  public Key key(String... names) {
    return Key.of(path(word, names));
  }

  /** All records of this kind whose keys begin with these names. */
  public KeyRange under(String... names) {
    return KeyRange.prefix(path(word, names) + "/");
  }

  /** The same from the name {@code first} on, which can be any text. */
  KeyRange from(String first, String... names) {
    return from(under(names), first);
  }

  static KeyRange from(KeyRange all, String first) {
    String start = first.length() > PART_LENGTH_MAX ? first.substring(0, PART_LENGTH_MAX) : first;
    byte[] key = (all.start().text() + start).getBytes(StandardCharsets.UTF_8);
    return new KeyRange(Key.of(key), all.end());
  }

  /** The kind whose keys have {@code word} as their second part. */
  public static Optional<Keys> kind(String word) {
    return Optional.ofNullable(BY_WORD.get(word));
  }

  public boolean has(Key key) {
    return parts(key).get(1).equals(word);
  }

  /** Whether the key has the form of a task's. A user may have put others beside them. */
  static boolean isTask(Key key) {
    List<String> parts = parts(key);
    return parts.size() == 4 && parts.get(1).equals(TASKS.word);
  }

  public static Key count(String cluster, ClusterCounter tally) {
    return COUNTS.key(cluster, tally.name().toLowerCase(Locale.ROOT));
  }

  public static Key freeCpu(String cluster, String instance) {
    return FREE.key(cluster, instance, CPU);
  }

  public static Key freeMemory(String cluster, String instance) {
    return FREE.key(cluster, instance, MEMORY);
  }

  public static Key port(String cluster, String instance, Port port) {
    String protocol = port.protocol().name().toLowerCase(Locale.ROOT);
    return PORTS.key(cluster, instance, protocol, Integer.toString(port.number()));
  }

  /** The ID of a GPU is any text, so the key has its hash. */
  public static Key gpu(String cluster, String instance, String id) {
    UUID hash = UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8));
    return GPUS.key(cluster, instance, hash.toString());
  }

  /** The group is any text, so the key has its hash. */
  public static Key alone(String cluster, String instance, String group) {
    UUID hash = UUID.nameUUIDFromBytes(group.getBytes(StandardCharsets.UTF_8));
    return ALONE.key(cluster, instance, hash.toString());
  }

  /** The revision is padded, so that keys sort by number. */
  static Key definition(String family, int revision) {
    return DEFINITIONS.key(
        family, Strings.padStart(Integer.toString(revision), REVISION_DIGITS, '0'));
  }

  public static Key tags(ResourceName resource) {
    return resource.cluster().isEmpty()
        ? TAGS.key(resource.kind().word(), resource.name())
        : TAGS.key(resource.kind().word(), resource.cluster(), resource.name());
  }

  /** The resource that a key of {@link #tags} is about; empty: a kind of a later version. */
  static Optional<ResourceName> tagged(Key key) {
    List<String> parts = parts(key);
    String cluster = parts.size() > 4 ? parts.get(3) : "";
    return Arrays.stream(Realm.Kind.values())
        .filter(kind -> kind.word().equals(parts.get(2)))
        .findFirst()
        .map(kind -> new ResourceName(kind, cluster, parts.getLast()));
  }

  /** The names that identify a container instance. */
  public record InstanceName(String cluster, String instance) implements Comparable<InstanceName> {
    @Override
    public int compareTo(InstanceName other) {
      int order = cluster.compareTo(other.cluster);
      return order != 0 ? order : instance.compareTo(other.instance);
    }
  }

  /** The instances that any of {@code keys} is about. */
  static SortedSet<InstanceName> instancesOf(Stream<Key> keys) {
    return keys.map(Keys::parts)
        .filter(parts -> parts.size() > 3 && OF_INSTANCES.contains(parts.get(1)))
        .map(parts -> new InstanceName(parts.get(2), parts.get(3)))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** {@code ecs}, the kind, and the names. */
  public static List<String> parts(Key key) {
    return List.of(key.text().split("/", -1));
  }

  /** The last part of a key. */
  public static String last(Key key) {
    String text = key.text();
    return text.substring(text.lastIndexOf('/') + 1);
  }

  /** Names come from requests and can be anything. */
  static String path(String kind, String... names) {
    StringBuilder path = new StringBuilder(USUAL_LENGTH).append(ROOT_TEXT).append(checked(kind));
    for (String name : names) {
      path.append('/').append(checked(name));
    }
    return path.toString();
  }

  static String checked(String name) {
    if (name.length() > PART_LENGTH_MAX || name.indexOf('/') >= 0) {
      throw EcsException.invalid("'%s' is not a valid name.", name);
    }
    return name;
  }
}
