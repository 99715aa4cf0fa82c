package dev.ordinal.agent.network.plan;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.SetMultimap;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.Listed;
import dev.ordinal.manager.network.NameScope;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiPredicate;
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

  /** The services that have each name of Cloud Map. */
  private final SetMultimap<String, String> registered = LinkedHashMultimap.create();

  private final NameClaims claims;

  public NameIndex(Directory directory, Overlay overlay) {
    this.overlay = overlay;
    this.cluster = directory.settings().cluster().toLowerCase(Locale.ROOT);
    this.claims = new NameClaims(directory);
    for (Listed.Names names : directory.all(Listed.Names.class).toList()) {
      spellings.put(names.service().toLowerCase(Locale.ROOT), names.service());
      names.discovery().forEach(name -> registered.put(name, names.service()));
    }
    for (Listed.Endpoint endpoint : overlay.endpoints()) {
      endpoints.put(endpoint.service(), endpoint);
      if (endpoint.ready()) {
        endpoint.discovery().forEach(name -> registered.put(name, endpoint.service()));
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
    return Stream.concat(Stream.of(overlay.network().plainResolver()), claims.resolvers().stream())
        .toList();
  }

  /** Returns the targets of each service with this name: the ready ones, or all that run. */
  public List<List<Target>> ofService(String name, boolean onlyReady) {
    return spellings.get(name).stream().map(service -> targets(service, onlyReady)).toList();
  }

  private List<Target> targets(String service, boolean onlyReady) {
    return endpoints.get(service).stream()
        .filter(each -> each.ready() || !onlyReady)
        .map(Listed.Endpoint::target)
        .map(each -> new Target(each.task(), each.address(), each.port(), null, each.ports()))
        .toList();
  }

  /**
   * Finds an alias of the namespace or the team, a name of Cloud Map, the host name of a task, or
   * the bare name of a service, in this order. It leaves out the new names of other teams.
   *
   * @param resolver the address that was asked
   * @return empty if the cluster has no such name
   */
  public Optional<List<Target>> find(String resolver, String name) {
    List<Listed.Alias> aliases = claims.first(resolver, name);
    if (!aliases.isEmpty()) {
      return aliases.size() == 1 ? at(aliases.getFirst()) : Optional.of(List.of());
    }
    BiPredicate<String, String> counts =
        (service, its) -> !claims.isForeign(resolver, service, its);
    return discovered(name, counts)
        .or(() -> host(name))
        .or(() -> ownRegistry(resolver, name, counts))
        .or(() -> bare(resolver, name, counts));
  }

  /** Finds the names that {@link #find} leaves out. They come after those of the site. */
  public Optional<List<Target>> findForeign(String resolver, String name) {
    return discovered(name, (_, _) -> true)
        .or(() -> claims.inNamespace(resolver, name).flatMap(this::at))
        .or(() -> bare(resolver, name, (_, _) -> true));
  }

  /** A team finds its services of Cloud Map without their namespace, unless that is ambiguous. */
  private Optional<List<Target>> ownRegistry(
      String resolver, String name, BiPredicate<String, String> counts) {
    NameScope scope = claims.scope(resolver);
    if (!scope.hasTeam() || name.contains(".") || claims.isOwn(resolver, name)) {
      return Optional.empty();
    }
    String start = name + ".";
    List<String> own =
        registered.keySet().stream()
            .filter(each -> each.startsWith(start) && claims.isOwn(resolver, each))
            .toList();
    if (own.contains(start + scope.namespace())) {
      return instances(start + scope.namespace(), counts);
    }
    return own.size() > 1
        ? Optional.of(List.of())
        : own.stream().findAny().flatMap(each -> instances(each, counts));
  }

  private Optional<List<Target>> host(String name) {
    return Optional.of(HOST.matcher(name))
        .filter(Matcher::matches)
        .map(host -> host.group(1).replace('-', '.'))
        .filter(overlay.network().range()::contains)
        .map(NameIndex::single);
  }

  /** A namespace has only the bare names of its team, which keeps them while no task runs. */
  private Optional<List<Target>> bare(
      String resolver, String name, BiPredicate<String, String> counts) {
    List<String> services =
        spellings.get(name).stream().filter(each -> counts.test(each, name)).toList();
    boolean isFound =
        services.size() == 1
            && (claims.isOwn(resolver, name)
                || (claims.scope(resolver).namespace().isEmpty()
                    && endpoints.containsKey(services.getFirst())));
    return isFound
        ? Optional.of(
            targets(services.getFirst(), true).stream().filter(NameIndex::keepsItsPorts).toList())
        : Optional.empty();
  }

  /** The caller of a bare name uses the container's port, which on the machine may be another's. */
  private static boolean keepsItsPorts(Target target) {
    return target.ports().entrySet().stream()
        .allMatch(port ->
            !port.getKey().matches("\\d+") || port.getKey().equals(port.getValue().toString()));
  }

  /** An SRV record names a task by its ID, before the name that was asked for. */
  private Optional<List<Target>> discovered(String name, BiPredicate<String, String> counts) {
    String parent = name.substring(name.indexOf('.') + 1);
    return instances(name, counts)
        .or(() ->
            instances(parent, counts).orElse(List.of()).stream()
                .filter(each -> name.equals(each.task() + "." + parent))
                .findAny()
                .map(List::of));
  }

  private Optional<List<Target>> instances(String name, BiPredicate<String, String> counts) {
    List<String> services =
        registered.get(name).stream().filter(each -> counts.test(each, name)).toList();
    return services.isEmpty()
        ? Optional.empty()
        : Optional.of(
            services.stream()
                .flatMap(service -> endpoints.get(service).stream())
                .filter(each -> each.ready() && each.discovery().contains(name))
                .map(Listed.Endpoint::target)
                .toList());
  }

  private Optional<List<Target>> at(Listed.Alias alias) {
    return Optional.ofNullable(overlay.aliases().get(alias.id())).map(NameIndex::single);
  }

  private static List<Target> single(String address) {
    return List.of(new Target("address", address, 0, null));
  }
}
