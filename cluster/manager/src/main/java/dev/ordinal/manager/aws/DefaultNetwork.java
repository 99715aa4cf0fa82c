package dev.ordinal.manager.aws;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Describes the network of the machines as a default VPC with one subnet. Tasks accept any subnet,
 * so any ID that a caller names exists too.
 */
final class DefaultNetwork {
  static final String VPC = "vpc-00000000000000001";
  static final String SUBNET = "subnet-00000000000000001";

  private DefaultNetwork() {}

  static Map<String, ?> vpcs(AwsCall call) {
    Ec2Query query = Ec2Query.of(call, "VpcId", List.of("is-default", "isDefault"));
    return Map.of(
        "vpcSet",
        idsOr(VPC, query)
            .filter(id ->
                query.filters().keySet().stream()
                    .allMatch(name -> query.allows(name, id.equals(VPC))))
            .map(id -> Map.of("vpcId", id, "isDefault", id.equals(VPC), "state", "available"))
            .toList());
  }

  /** The subnets belong to the first VPC that the caller names. */
  static Map<String, ?> subnets(AwsCall call) {
    Ec2Query query = Ec2Query.of(call, "SubnetId", List.of("vpc-id"));
    return Map.of(
        "subnetSet",
        query.filters().getOrDefault("vpc-id", List.of(VPC)).stream()
            .limit(1)
            .flatMap(vpc ->
                idsOr(SUBNET, query)
                    .map(id -> Map.of("subnetId", id, "vpcId", vpc, "state", "available")))
            .toList());
  }

  private static Stream<String> idsOr(String usual, Ec2Query query) {
    return query.ids().isEmpty() ? Stream.of(usual) : query.ids().stream();
  }
}
