package dev.ordinal.manager.network;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.ordinal.manager.model.Target;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An entry of a cluster's {@link Directory}. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
  @JsonSubTypes.Type(value = Listed.Settings.class, name = "settings"),
  @JsonSubTypes.Type(value = Listed.Member.class, name = "member"),
  @JsonSubTypes.Type(value = Listed.Resolver.class, name = "resolver"),
  @JsonSubTypes.Type(value = Listed.Alias.class, name = "alias"),
  @JsonSubTypes.Type(value = Listed.Names.class, name = "names"),
  @JsonSubTypes.Type(value = Listed.Endpoint.class, name = "endpoint")
})
public sealed interface Listed {
  /** How the keys of the entries begin that belong to no service. */
  String OF_CLUSTER = "cluster/";

  /** How all other keys begin. */
  String OF_SERVICES = "service/";

  /** Returns how the keys of a service's entries begin. */
  static String ofService(String service) {
    return OF_SERVICES + service + "/";
  }

  /** Identifies the entry in its directory. */
  default String key() {
    return switch (this) {
      case Settings _ -> OF_CLUSTER;
      case Member member -> OF_CLUSTER + "member/" + member.instance();
      case Resolver resolver -> OF_CLUSTER + "resolver/" + resolver.scope();
      case Alias alias -> OF_CLUSTER + "alias/" + alias.id();
      case Names names -> ofService(names.service());
      case Endpoint endpoint -> ofService(endpoint.service()) + endpoint.target().task();
    };
  }

  /** The name and the features of the cluster. */
  record Settings(String cluster, ClusterFeatures features) implements Listed {}

  /**
   * A machine with a subnet.
   *
   * @param address its IPv4 address outside the tunnel; null: it has none
   * @param subnet null: none is free
   */
  record Member(String instance, @Nullable String address, @Nullable Cidr subnet, boolean hasJoined)
      implements Listed {}

  /**
   * The address at which some tasks ask for names.
   *
   * @param scope see {@link NameScope#id}
   * @param host the team that has created their namespace, if one has
   */
  record Resolver(@JsonProperty("namespace") String scope, String address, @Nullable String host)
      implements Listed {}

  /**
   * The address of a name of Service Connect.
   *
   * @param id see {@link ServiceConnect#aliasId}
   */
  record Alias(String id, String address) implements Listed {}

  /**
   * An active service.
   *
   * @param discovery its names in Cloud Map
   * @param claim null in a directory file of release 0.6.0
   */
  record Names(String service, List<String> discovery, @Nullable Claim claim) implements Listed {
    public Names {
      discovery = List.copyOf(discovery);
    }
  }

  /**
   * Whose names those of a service are.
   *
   * @param names its bare name if that leads anywhere, the IDs of its aliases, and its names in
   *     Cloud Map
   * @param common the names that have their usual rank for other shares too; null: all have
   */
  record Claim(String share, List<String> names, @Nullable List<String> common) {
    /** Whether a name comes after everything else for the tasks of a team. */
    public boolean isForeign(String name, String team) {
      return common != null && !common.contains(name) && !share.equals(team);
    }
  }

  /**
   * A running task of a service.
   *
   * @param target where other tasks reach it
   * @param ready whether it gets requests
   * @param discovery the names in Cloud Map that lead to it
   */
  record Endpoint(
      String service,
      String instance,
      Target target,
      boolean ready,
      List<String> discovery,
      List<Route> routes)
      implements Listed {
    public Endpoint {
      discovery = List.copyOf(discovery);
      routes = List.copyOf(routes);
    }
  }

  /** Leads a port of an alias, given by its ID, to a port of an endpoint. */
  record Route(String alias, int port, int targetPort) {}
}
