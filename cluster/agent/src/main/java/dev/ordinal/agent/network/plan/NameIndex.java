package dev.ordinal.agent.network.plan;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.Listed;
import dev.ordinal.manager.network.ServiceConnect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the tasks behind the names of a cluster. All names are in lower case. */
public final class NameIndex {
  private static final Pattern HOST = Pattern.compile("ip-(\\d+(-\\d+){3})");

  private final Overlay overlay;
  private final String cluster;

  /** The services as they are written. */
  private final ListMultimap<String, String> spellings = ArrayListMultimap.create();

  private final ListMultimap<String, Listed.Endpoint> endpoints = ArrayListMultimap.create();
  private final Map<String, List<Target>> discovered = new HashMap<>();

  /** By the address of their resolver. */
  private final SortedMap<String, String> namespaces = new TreeMap<>();

  public NameIndex(Directory directory, Overlay overlay) {
    this.overlay = overlay;
    this.cluster = directory.settings().cluster().toLowerCase(Locale.ROOT);
    directory
        .all(Listed.Resolver.class)
        .forEach(each -> namespaces.put(each.address(), each.namespace()));
    for (Listed.Names names : directory.all(Listed.Names.class).toList()) {
      spellings.put(names.service().toLowerCase(Locale.ROOT), names.service());
      names.discovery().forEach(name -> discovered.putIfAbsent(name, new ArrayList<>()));
    }
    for (Listed.Endpoint endpoint : overlay.endpoints()) {
      endpoints.put(endpoint.service(), endpoint);
      if (endpoint.ready()) {
        endpoint
            .discovery()
            .forEach(name ->
                discovered.computeIfAbsent(name, _ -> new ArrayList<>()).add(endpoint.target()));
      }
    }
  }

  /** Returns the host name of the task with this address. */
  public static String hostName(String address) {
    return "ip-" + address.replace('.', '-');
  }

  public String cluster() {
    return cluster;
  }

  /** Returns the addresses at which containers ask. */
  public List<String> resolvers() {
    return Stream.concat(Stream.of(overlay.network().plainResolver()), namespaces.keySet().stream())
        .toList();
  }

  /** Returns the targets of each service with this name: the ready ones, or all that run. */
  public List<List<Target>> ofService(String name, boolean onlyReady) {
    return spellings.get(name).stream()
        .map(service ->
            endpoints.get(service).stream()
                .filter(each -> each.ready() || !onlyReady)
                .map(Listed.Endpoint::target)
                .map(each ->
                    new Target(each.task(), each.address(), each.port(), null, each.ports()))
                .toList())
        .toList();
  }

  /**
   * Finds an alias, a name of Cloud Map, the host name of a task, or the bare name of a service, in
   * this order. A namespace has no bare names, because they could lead into another one.
   *
   * @param resolver the address that was asked
   * @return empty if the cluster has no such name
   */
  public Optional<List<Target>> find(String resolver, String name) {
    Optional<String> namespace = Optional.ofNullable(namespaces.get(resolver));
    Matcher host = HOST.matcher(name);
    List<String> services = spellings.get(name);
    return namespace
        .map(each -> overlay.aliases().get(ServiceConnect.aliasId(each, name)))
        .map(NameIndex::at)
        .or(() -> Optional.ofNullable(discovered.get(name)))
        .or(() -> discoveredTask(name))
        .or(() ->
            Optional.of(host)
                .filter(Matcher::matches)
                .map(_ -> host.group(1).replace('-', '.'))
                .filter(overlay.network().range()::contains)
                .map(NameIndex::at))
        .or(() ->
            namespace.isEmpty()
                    && services.size() == 1
                    && endpoints.containsKey(services.getFirst())
                ? Optional.of(
                    ofService(name, true).getFirst().stream()
                        .filter(NameIndex::keepsItsPorts)
                        .toList())
                : Optional.empty());
  }

  /** The caller of a bare name uses the container's port, which on the machine may be another's. */
  private static boolean keepsItsPorts(Target target) {
    return target.ports().entrySet().stream()
        .allMatch(port ->
            !port.getKey().matches("\\d+") || port.getKey().equals(port.getValue().toString()));
  }

  /** An SRV record names a task by its ID, before the name that was asked for. */
  private Optional<List<Target>> discoveredTask(String name) {
    String parent = name.substring(name.indexOf('.') + 1);
    return discovered.getOrDefault(parent, List.of()).stream()
        .filter(each -> name.equals(each.task() + "." + parent))
        .findAny()
        .map(List::of);
  }

  private static List<Target> at(String address) {
    return List.of(new Target("address", address, 0, null));
  }
}
