package dev.ordinal.manager.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@code networkConfiguration} of a request. It is recorded, and configures no network. */
public record NetworkConfiguration(@Nullable Vpc awsvpcConfiguration) {
  /** The place of a task in a VPC of Amazon's cloud. */
  public record Vpc(
      List<String> subnets, List<String> securityGroups, @Nullable String assignPublicIp) {
    public Vpc {
      subnets = Lists.copyOrEmpty(subnets);
      securityGroups = Lists.copyOrEmpty(securityGroups);
      assignPublicIp = assignPublicIp == null ? "DISABLED" : assignPublicIp;
    }
  }

  public List<String> subnets() {
    return awsvpcConfiguration == null ? List.of() : awsvpcConfiguration.subnets;
  }

  public List<String> securityGroups() {
    return awsvpcConfiguration == null ? List.of() : awsvpcConfiguration.securityGroups;
  }
}
