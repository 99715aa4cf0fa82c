package dev.ordinal.compatibility.reference;

import dev.ordinal.compatibility.Commands;
import dev.ordinal.terminal.NumberRange;
import dev.ordinal.terminal.Within;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** Options and arguments as rows of a table. */
final class OptionTable {
  private static final Pattern FROM_VARIABLE = Pattern.compile("\\$\\{env:\\w+(?::-(.*))?}");

  private OptionTable() {}

  /** Those that a user can give, without {@code --help} and {@code --version}. */
  static Stream<ArgSpec> shown(CommandSpec command) {
    return Stream.concat(
            command.positionalParameters().stream(),
            inFixedOrder(command.options())
                .filter(each -> !each.usageHelp() && !each.versionHelp()))
        .filter(each -> !each.hidden());
  }

  /** Sorts the options that are methods by name: reflection lists those in a varying order. */
  private static Stream<OptionSpec> inFixedOrder(List<OptionSpec> options) {
    Predicate<OptionSpec> isMethod = option -> option.userObject() instanceof Method;
    Iterator<OptionSpec> methods =
        options.stream()
            .filter(isMethod)
            .sorted(Comparator.comparing(OptionSpec::longestName))
            .iterator();
    return options.stream().map(each -> isMethod.test(each) ? methods.next() : each);
  }

  static String of(Stream<List<String>> rows) {
    return Markdown.table(List.of("argument", "default", "range", "meaning"), rows);
  }

  static List<String> row(String verb, ArgSpec argument) {
    String typed = argument.paramLabel();
    String usual = usual(argument);
    if (argument instanceof OptionSpec option) {
      typed = String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + typed);
      usual = Commands.dependsOnMachine(verb, option) ? "the machine's" : usual;
    }
    return List.of(Markdown.code(typed), usual, range(argument), meaning(argument));
  }

  private static String usual(ArgSpec argument) {
    if (argument.required() && argument.group() == null) {
      return "required";
    }
    Matcher variable = FROM_VARIABLE.matcher(declaredDefault(argument));
    String value = variable.matches() ? variable.group(1) : argument.defaultValueString();
    boolean isNone = value == null || Set.of("", "null", "false", "[]", "{}").contains(value);
    return isNone || isPlaceholder(argument, value)
        ? ""
        : Markdown.code(value.replaceAll("^\\[|]$", ""));
  }

  /** The default as the source has it, so that the variables of this process do not show. */
  private static String declaredDefault(ArgSpec argument) {
    return argument.userObject() instanceof AnnotatedElement declared
            && declared.isAnnotationPresent(Option.class)
        ? declared.getAnnotation(Option.class).defaultValue()
        : "";
  }

  /** A field that starts below its range stands for "not given". */
  private static boolean isPlaceholder(ArgSpec argument, @Nullable String value) {
    return value != null
        && value.matches("-?\\d+")
        && NumberRange.of(argument)
            .filter(range -> new BigDecimal(value).compareTo(range.min()) < 0)
            .isPresent();
  }

  private static String range(ArgSpec argument) {
    Within.Time time =
        argument.userObject() instanceof AnnotatedElement declared
            ? declared.getAnnotation(Within.Time.class)
            : null;
    if (time != null) {
      return time.min() + " to " + time.max();
    }
    return NumberRange.of(argument).map(OptionTable::range).orElse("");
  }

  private static String range(NumberRange range) {
    if (range.hasMax()) {
      return range.min().toPlainString() + " to " + range.max().toPlainString();
    }
    return range.min().signum() < 0 ? "" : "from " + range.min().toPlainString();
  }

  /** The help, without the default, which has its own column. */
  private static String meaning(ArgSpec argument) {
    String help = String.join(" ", argument.description());
    String usual = Pattern.quote(String.valueOf(argument.defaultValueString()));
    return Markdown.text(
        help.replaceAll(" \\(default: " + usual + "\\)| ?Default: " + usual + "\\.", "")
            .replace("%%", "%")
            .replace("%n", " "));
  }
}
