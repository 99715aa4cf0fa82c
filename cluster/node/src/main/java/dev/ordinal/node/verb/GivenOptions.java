package dev.ordinal.node.verb;

import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Tells an option that the user has typed from its default. A repeat keeps what it omits. */
record GivenOptions(CommandLine command) {
  boolean has(String option) {
    return command.getParseResult().hasMatchedOption(option);
  }

  /** Empty if {@code value} is only the default of {@code option}. */
  <T> Optional<T> of(String option, T value) {
    return has(option) ? Optional.of(value) : Optional.empty();
  }

  /** Those of a subcommand that is a method of {@code parent}. */
  static GivenOptions ofSubcommand(CommandSpec parent) {
    return new GivenOptions(
        parent.commandLine().getParseResult().subcommand().commandSpec().commandLine());
  }
}
