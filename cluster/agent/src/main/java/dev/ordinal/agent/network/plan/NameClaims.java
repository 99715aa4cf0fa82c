package dev.ordinal.agent.network.plan;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.Listed;
import dev.ordinal.manager.network.NameScope;
import dev.ordinal.manager.network.ServiceConnect;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Says which services have a name, and which aliases the tasks of a resolver get. */
final class NameClaims {
  /** By address. */
  private final SortedMap<String, Listed.Resolver> resolvers = new TreeMap<>();

  private final Map<String, Listed.Claim> byService = new HashMap<>();
  private final ListMultimap<String, Listed.Claim> byName = ArrayListMultimap.create();

  /** By their names without a namespace. */
  private final ListMultimap<String, Listed.Alias> aliases = ArrayListMultimap.create();

  private final SetMultimap<String, String> namesByNamespace = LinkedHashMultimap.create();
  private final SetMultimap<String, String> namesByShare = LinkedHashMultimap.create();

  NameClaims(Directory directory) {
    directory.all(Listed.Resolver.class).forEach(each -> resolvers.put(each.address(), each));

    for (Listed.Names service : directory.all(Listed.Names.class).toList()) {
      Listed.Claim claim = service.claim();
      if (claim != null) {
        byService.put(service.service(), claim);
        claim.names().forEach(name -> byName.put(name, claim));
      }
    }
    for (Listed.Alias alias : directory.all(Listed.Alias.class).toList()) {
      String name = alias.id().substring(alias.id().indexOf('/') + 1);
      aliases.put(name, alias);
      namesByNamespace.put(namespaceOf(alias), name);
      byName.get(alias.id()).forEach(claim -> namesByShare.put(claim.share(), name));
    }
  }

  Set<String> resolvers() {
    return resolvers.keySet();
  }

  /** Returns the names of the aliases in the resolver's namespace or team. */
  Set<String> aliasNames(String resolver) {
    NameScope scope = scope(resolver);
    return Sets.union(namesByNamespace.get(scope.namespace()), namesByShare.get(scope.team()));
  }

  NameScope scope(String resolver) {
    return Optional.ofNullable(resolvers.get(resolver))
        .map(each -> NameScope.of(each.scope()))
        .orElse(NameScope.PLAIN);
  }

  /** Whether this name of a service comes after everything else. */
  boolean isForeign(String resolver, String service, String name) {
    Listed.Claim claim = byService.get(service);
    return claim != null && claim.isForeign(name, scope(resolver).team());
  }

  /** Whether a service of the resolver's team has this name. */
  boolean isOwn(String resolver, String name) {
    String team = scope(resolver).team();
    return byName.get(name).stream().anyMatch(claim -> claim.share().equals(team));
  }

  /** Returns the alias in the resolver's namespace, whoever has it. */
  Optional<Listed.Alias> inNamespace(String resolver, String name) {
    String id = ServiceConnect.aliasId(scope(resolver).namespace(), name);
    return aliases.get(name).stream().filter(each -> each.id().equals(id)).findAny();
  }

  /**
   * Returns the aliases that come before everything else: that of the namespace, or else those of
   * the team, unless one of its services has the name. Several lead nowhere.
   */
  List<Listed.Alias> first(String resolver, String name) {
    return inNamespace(resolver, name)
        .filter(alias -> !isOfGuest(resolver, alias))
        .map(List::of)
        .orElseGet(() ->
            aliases.get(name).stream()
                .filter(each ->
                    isOwn(resolver, each.id()) && !isOwn(resolver, name) && isLocal(name, each))
                .toList());
  }

  /** Whether only another team has the alias, and has not created the namespace. */
  private boolean isOfGuest(String resolver, Listed.Alias alias) {
    String host = Objects.requireNonNull(resolvers.get(resolver)).host();
    List<Listed.Claim> claims = byName.get(alias.id());
    // The address of an alias outlasts its service.
    return !byService.isEmpty()
        && claims.stream()
            .allMatch(claim ->
                claim.isForeign(alias.id(), scope(resolver).team()) && !claim.share().equals(host));
  }

  /** An alias that stands in for an outside name does so only in its namespace. */
  private static boolean isLocal(String name, Listed.Alias alias) {
    return !name.contains(".") || name.endsWith("." + namespaceOf(alias));
  }

  private static String namespaceOf(Listed.Alias alias) {
    return alias.id().substring(0, alias.id().indexOf('/'));
  }
}
