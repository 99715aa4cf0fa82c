package dev.ordinal.ecscli.compose;

import java.util.List;
import java.util.Optional;

/**
 * What the command line says about a Compose project. An empty value selects the default.
 *
 * @param files the Compose files; later ones override earlier ones
 * @param envFiles the files that replace {@code .env}
 * @param ecsParams the file that replaces {@code ecs-params.yml}
 */
public record ComposeOptions(
    List<String> files,
    List<String> envFiles,
    List<String> profiles,
    Optional<String> projectName,
    Optional<String> ecsParams,
    Optional<String> taskRoleArn) {}
