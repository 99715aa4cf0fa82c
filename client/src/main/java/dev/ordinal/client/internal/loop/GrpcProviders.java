package dev.ordinal.client.internal.loop;

import io.grpc.LoadBalancerRegistry;
import io.grpc.NameResolverRegistry;
import io.grpc.internal.DnsNameResolverProvider;
import io.grpc.internal.PickFirstLoadBalancerProvider;

/**
 * Registers the name resolver and the load balancer that every channel needs. gRPC finds them
 * through service files, but several of its jars have files of the same names, and a fat jar often
 * keeps only one of each.
 */
final class GrpcProviders {
  private GrpcProviders() {}

  static synchronized void registerMissing() {
    NameResolverRegistry resolvers = NameResolverRegistry.getDefaultRegistry();
    if (resolvers.getProviderForScheme("dns") == null) {
      resolvers.register(new DnsNameResolverProvider());
    }
    LoadBalancerRegistry balancers = LoadBalancerRegistry.getDefaultRegistry();
    if (balancers.getProvider("pick_first") == null) {
      balancers.register(new PickFirstLoadBalancerProvider());
    }
  }
}
