package dev.ordinal.cli;

import dev.ordinal.terminal.Verb;
import picocli.AutoComplete;
import picocli.CommandLine.Command;

/** {@code ordinal completion}: what a shell needs to complete verbs and options. */
@Command(
    name = "completion",
    description = "Prints a script with which bash and zsh complete verbs and options with Tab.",
    footerHeading = "%nFor this shell, and for all new ones:%n",
    footer = {
      "  source <(./ordinal completion)",
      "  ./ordinal completion >~/.ordinal-completion",
      "  echo 'source ~/.ordinal-completion' >>~/.bashrc    # zsh: ~/.zshrc"
    })
final class CompletionVerb extends Verb {

  @Override
  public Integer call() {
    out().append(AutoComplete.bash("ordinal", OrdinalMain.commandLine())).flush();
    return ExitCode.OK.code();
  }
}
