package dev.ordinal.terminal;

import dev.ordinal.common.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Expands {@code @FILE} to the words in that file, for options that document it. This keeps secrets
 * out of the process list. Lines that begin with {@code #} are comments.
 */
public final class FromFile implements IParameterPreprocessor {
  @Override
  @SuppressWarnings("JdkObsolete") // picocli has its words in a Stack
  public boolean preprocess(
      Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> info) {
    if (!words.isEmpty() && words.peek().startsWith("@")) {
      String file = words.pop().substring(1);
      List<String> read = read(file, command);
      read.reversed().forEach(words::push);
    }
    return false;
  }

  private static List<String> read(String file, CommandSpec command) {
    try {
      return TextFile.read(Path.of(file))
          .lines()
          .filter(line -> !line.startsWith("#"))
          .flatMap(line -> List.of(line.strip().split("\\s+")).stream())
          .filter(word -> !word.isEmpty())
          .toList();
    } catch (IOException failure) {
      throw new ParameterException(command.commandLine(), Complaint.words(failure), failure);
    }
  }
}
