package dev.ordinal.compatibility;

import dev.ordinal.cli.OrdinalMain;
import java.lang.reflect.Constructor;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The verbs of the command, their options with defaults, and their exit codes. */
public final class Commands {
  /** Names as the launcher knows them, and the classes that say what they take. */
  private static final Map<String, String> PROGRAMS = new LinkedHashMap<>();

  static {
    PROGRAMS.put("", "dev.ordinal.cli.OrdinalMain");
    PROGRAMS.put("server", "dev.ordinal.server.ServerCommand");
    PROGRAMS.put("ready", "dev.ordinal.server.ReadyCommand");
    PROGRAMS.put("format", "dev.ordinal.server.FormatCommand");
    PROGRAMS.put("cert", "dev.ordinal.server.CertCommand");
    PROGRAMS.put("administrator", "dev.ordinal.server.AdministratorCommand");
    PROGRAMS.put("unsafe-recover", "dev.ordinal.server.UnsafeRecoverCommand");
    PROGRAMS.put("backup", "dev.ordinal.backup.BackupMain");
    PROGRAMS.put("etcd", "dev.ordinal.backup.EtcdMain");
    PROGRAMS.put("webhook", "dev.ordinal.kubernetes.WebhookMain");
    PROGRAMS.put("webhook-pod", "dev.ordinal.kubernetes.pod.PodMain");
    PROGRAMS.put("store-pod", "dev.ordinal.kubernetes.pod.StorePodMain");
    PROGRAMS.put("console", "dev.ordinal.console.ConsoleMain");
    PROGRAMS.put("cluster", "dev.ordinal.manager.ClusterMain");
    PROGRAMS.put("node", "dev.ordinal.node.NodeMain");
    PROGRAMS.put("manager", "dev.ordinal.manager.ManagerMain");
    PROGRAMS.put("agent", "dev.ordinal.agent.AgentMain");
    PROGRAMS.put("scheduler", "dev.ordinal.services.SchedulerMain");
    PROGRAMS.put("blox", "dev.ordinal.blox.BloxMain");
    PROGRAMS.put("batch", "dev.ordinal.batch.BatchMain");
    PROGRAMS.put("run", "dev.ordinal.kit.SchedulerProgram");
    PROGRAMS.put("ecs-cli", "dev.ordinal.ecscli.EcsCliMain");
    PROGRAMS.put("cloud", "dev.ordinal.cloud.CloudMain");
    PROGRAMS.put("replay", "dev.ordinal.replay.ReplayMain");
    PROGRAMS.put("sim", "dev.ordinal.simulation.SimMain");
    PROGRAMS.put("sim system", "dev.ordinal.chaos.system.SystemMain");
    PROGRAMS.put("chaos", "dev.ordinal.chaos.campaign.ChaosMain");
    PROGRAMS.put("bench", "dev.ordinal.bench.BenchMain");
    PROGRAMS.put("experiment", "dev.ordinal.experiment.ExperimentMain");
    PROGRAMS.keySet().removeIf(name -> !Scope.CURRENT.hasCommand(name));
  }

  private static final Map<String, String> EXIT_CODES =
      Map.of(
          "ordinal", "dev.ordinal.cli.ExitCode",
          "ordinal server", "dev.ordinal.server.wiring.ServerExit");

  /** Their defaults are what the machine has. */
  private static final Set<String> OF_THE_MACHINE =
      Set.of(
          "ordinal agent --cpu",
          "ordinal agent --memory",
          "ordinal experiment --threads",
          "ordinal sim --threads");

  /** Done by the launcher itself. */
  private static final List<String> BUILD = List.of("build");

  /** Of {@link #PROGRAMS}, made when they are first asked for. */
  private static final Map<String, CommandLine> LINES = new HashMap<>();

  private Commands() {}

  /** What is wrong with {@code words} after {@code ordinal}, or nothing. */
  static Optional<String> misunderstanding(List<String> words) {
    if (words.equals(BUILD)) {
      return Optional.empty();
    }
    if (words.size() > 2 && words.getFirst().equals("run")) {
      return misunderstanding(words.subList(0, 2)); // The other words go to the user's program.
    }
    String said = String.join(" ", words) + " ";
    String name =
        PROGRAMS.keySet().stream()
            .filter(program -> said.startsWith(program + " "))
            .max(Comparator.comparingInt(String::length))
            .orElse("");
    int used = name.isEmpty() ? 0 : name.split(" ", -1).length;
    // Options for TLS are settings of the whole process, which other tests share.
    Properties before = (Properties) System.getProperties().clone();
    try {
      LINES
          .computeIfAbsent(
              name, each -> new CommandLine(spec(each)).setCaseInsensitiveEnumValuesAllowed(true))
          .parseArgs(words.subList(used, words.size()).toArray(String[]::new));
      return Optional.empty();
    } catch (CommandLine.ParameterException wrong) {
      return Optional.of(String.valueOf(wrong.getMessage()));
    } finally {
      System.setProperties(before);
    }
  }

  /** What the program of this name takes. */
  private static CommandSpec spec(String name) {
    if (name.isEmpty()) {
      return OrdinalMain.commandLine().getCommandSpec();
    }
    try {
      return CommandSpec.forAnnotatedObject(
          Class.forName(PROGRAMS.get(name)), new AnyConstructor());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  /** All programs and their verbs. */
  static Stream<CommandSpec> all() {
    return PROGRAMS.keySet().stream().map(Commands::spec).flatMap(Commands::withVerbs);
  }

  private static Stream<CommandSpec> withVerbs(CommandSpec command) {
    return Stream.concat(
        Stream.of(command),
        command.subcommands().values().stream().flatMap(verb -> withVerbs(verb.getCommandSpec())));
  }

  /** All programs and their verbs by what a user types, such as {@code ordinal member add}. */
  public static SequencedMap<String, CommandSpec> byName() {
    SequencedMap<String, CommandSpec> verbs = new LinkedHashMap<>();
    PROGRAMS.keySet().forEach(name -> collect(("ordinal " + name).strip(), spec(name), verbs));
    return verbs;
  }

  private static void collect(String name, CommandSpec command, Map<String, CommandSpec> verbs) {
    verbs.put(name, command);
    command
        .subcommands()
        .forEach((verb, line) -> {
          if (!verb.equals("help")) {
            collect(name + " " + verb, line.getCommandSpec(), verbs);
          }
        });
  }

  /** Whether the default of an option is what this machine has. */
  public static boolean dependsOnMachine(String verb, OptionSpec option) {
    return OF_THE_MACHINE.contains(verb + " " + option.longestName());
  }

  static void describe(Map<String, String> facts) throws ReflectiveOperationException {
    byName().forEach((name, command) -> describe(name, command, facts));
    for (Map.Entry<String, String> codes : EXIT_CODES.entrySet()) {
      for (Object code : Class.forName(codes.getValue()).getEnumConstants()) {
        Object number = code.getClass().getMethod("code").invoke(code);
        // One that has another meaning too is named after the first.
        String _ =
            facts.putIfAbsent("exit code %s %s".formatted(codes.getKey(), number), code.toString());
      }
    }
  }

  private static void describe(String name, CommandSpec command, Map<String, String> facts) {
    facts.put("verb " + name, "there");
    for (OptionSpec option : command.options()) {
      if (option.usageHelp() || option.versionHelp()) {
        continue;
      }
      for (String each : option.names()) {
        String whole = name + " " + each;
        facts.put("option " + whole, describe(option, dependsOnMachine(name, option)));
      }
    }
    for (PositionalParamSpec argument : command.positionalParameters()) {
      facts.put("argument %s %s".formatted(name, argument.index()), describe(argument, false));
    }
  }

  private static String describe(ArgSpec argument, boolean ofTheMachine) {
    return "%s%s, default %s"
        .formatted(
            argument.required() ? "required, " : "",
            argument.arity().max() == 0 ? "switch" : "takes " + argument.arity(),
            ofTheMachine ? "of the machine" : argument.defaultValueString());
  }

  /** Makes what picocli wants to look at, also where a program hands its classes what they need. */
  private static final class AnyConstructor implements IFactory {
    private final IFactory usual = CommandLine.defaultFactory();

    @Override
    public <K> K create(Class<K> type) throws Exception {
      Constructor<?>[] constructors = type.getDeclaredConstructors();
      if (constructors.length == 0
          || Arrays.stream(constructors).anyMatch(each -> each.getParameterCount() == 0)) {
        return usual.create(type);
      }
      constructors[0].setAccessible(true);
      Object[] arguments =
          Arrays.stream(constructors[0].getParameterTypes()).map(this::anything).toArray();
      return type.cast(constructors[0].newInstance(arguments));
    }

    private Object anything(Class<?> type) {
      if (type.isInterface() && type != Path.class) {
        return Proxy.newProxyInstance(
            type.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> null);
      }
      return type == Path.class ? Path.of("") : "";
    }
  }
}
