package dev.ordinal.ecscli.compose;

import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * The environment in which a Compose project is read.
 *
 * @param folder the absolute path of the current folder
 * @param variables the environment variables
 * @param files returns the text of a file by its absolute path; empty if there is no such file
 */
public record ComposeContext(
    String folder, SortedMap<String, String> variables, Function<String, Optional<String>> files) {}
