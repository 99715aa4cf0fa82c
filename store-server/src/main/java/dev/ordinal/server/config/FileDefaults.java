package dev.ordinal.server.config;

import dev.ordinal.common.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.PropertiesDefaultProvider;

/**
 * A configuration file in Java's properties format, whose keys are the long options without their
 * dashes. What the command line says wins.
 */
public final class FileDefaults {
  private static final String CONFIG = "--config";

  private FileDefaults() {}

  /**
   * The values of the file that {@code arguments} name; none if they name none.
   *
   * @throws ConfigRefused if it cannot be read, or has a key that is no option of {@code command}
   */
  public static IDefaultValueProvider of(String[] arguments, CommandSpec command) {
    Properties values = new Properties();
    String file = fileOf(arguments);
    if (file != null) {
      Properties written = new Properties();
      read(Path.of(file), written);
      Set<String> allowed = keys(command);
      for (String name : written.stringPropertyNames()) {
        String key = name.toLowerCase(Locale.ROOT);
        if (!allowed.contains(key)) {
          throw new ConfigRefused(
              "%s: unknown key '%s'; known are %s".formatted(file, name, allowed));
        }
        if (values.setProperty(key, written.getProperty(name).strip()) != null) {
          throw new ConfigRefused("%s: the key '%s' occurs twice".formatted(file, key));
        }
      }
    }
    return new Values(values);
  }

  /** Whether the parsed command line or the file sets {@code option}. */
  public static boolean isGiven(CommandSpec command, String option) {
    return command.commandLine().getParseResult().hasMatchedOption(option)
        || (command.defaultValueProvider() instanceof Values file
            && file.properties.containsKey(option.substring(2)));
  }

  /** Picocli's provider, which does not tell which keys it has. */
  private static final class Values extends PropertiesDefaultProvider {
    private final Properties properties;

    Values(Properties properties) {
      super(properties);
      this.properties = properties;
    }
  }

  private static @Nullable String fileOf(String[] arguments) {
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i].equals(CONFIG) && i + 1 < arguments.length) {
        return arguments[i + 1];
      }
      if (arguments[i].startsWith(CONFIG + "=")) {
        return arguments[i].substring(CONFIG.length() + 1);
      }
    }
    return null;
  }

  private static void read(Path file, Properties into) {
    try {
      into.load(new StringReader(TextFile.read(file)));
    } catch (NoSuchFileException e) {
      throw new ConfigRefused("there is no configuration file " + file);
    } catch (IOException | IllegalArgumentException e) {
      throw new ConfigRefused(
          "cannot read the configuration file %s: %s".formatted(file, e.getMessage()));
    }
  }

  private static Set<String> keys(CommandSpec command) {
    Set<String> keys = new TreeSet<>();
    for (OptionSpec option : command.options()) {
      if (!option.usageHelp() && !option.longestName().equals(CONFIG)) {
        keys.add(option.longestName().substring(2));
      }
    }
    return keys;
  }
}
