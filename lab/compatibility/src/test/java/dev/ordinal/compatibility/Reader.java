package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.fail;

import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Follows a tutorial in an empty folder, with the real launcher, and checks every output. */
final class Reader implements AutoCloseable {
  private static final String SHOWN_FOLDER = "/home/you/ordinal";

  /** What programs that keep running log: on a busy machine they warn of elections. */
  private static final String LOG = "log";

  private static final int NO_ANSWER = 3;
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final Duration GLANCE = Duration.ofMillis(200);

  /** These keep running, in a terminal of their own. */
  private static final Pattern STAYS =
      Pattern.compile(
          "^\\./ordinal ((cloud )?up\\b|backup save .*--follow|(server|manager|scheduler|agent) )");

  /** These change nothing and show something under way, so a reader repeats them. */
  private static final Pattern LOOKS =
      Pattern.compile(
          "^(\\./ordinal (status|backup list|cluster (services|why))|aws ecs (describe|list)-)");

  /** A comment that tells the reader to stop a command that keeps running. */
  private static final Pattern INTERRUPT = Pattern.compile("^# Ctrl-C in the terminal of (.+)");

  private static final Pattern WORD = Pattern.compile("[\\w-]{4,}");

  private final Path folder;
  private final TutorialPorts ports;
  private final List<Process> started = new ArrayList<>();
  private final Map<String, String> variables = new HashMap<>();
  private final Map<String, Process> terminals = new HashMap<>();

  /** IDs of the page, and those of this run, which later commands get in their place. */
  private final Map<String, String> ids = new HashMap<>();

  Reader(Path folder, TutorialPorts ports) throws IOException {
    this.folder = folder.toRealPath();
    this.ports = ports;
    Files.createFile(folder.resolve(".env"));
    Files.createFile(folder.resolve(LOG));
    Ordinal.linkInto(folder);
  }

  /** Adds these variables to the environment of all commands. */
  void export(Map<String, String> more) {
    variables.putAll(more);
  }

  void follow(String page) throws IOException, InterruptedException {
    String here = ports.moved(page).replace(SHOWN_FOLDER, folder.toString());
    for (Tutorial.Step step : Tutorial.of(here).steps()) {
      switch (step) {
        case Tutorial.Save(String name, String text) ->
            Files.writeString(folder.resolve(name), text);
        case Tutorial.Type(String command, Transcript shown) -> type(command, shown);
      }
    }
  }

  private void type(String command, Transcript shown) throws IOException, InterruptedException {
    Matcher interrupt = INTERRUPT.matcher(command);
    if (interrupt.matches()) {
      interrupt(interrupt.group(1));
      return;
    }
    Instant deadline = Instant.now().plus(PATIENCE);
    boolean stays = STAYS.matcher(command).find();
    Process process = start(command);
    while (true) {
      boolean ended = process.waitFor(stays ? GLANCE : PATIENCE);
      String output = TutorialPorts.withoutAdvice(Files.readString(outputOf(process)));
      Optional<Map<String, String>> found = shown.match(output);
      if (found.isPresent() && ended != stays) {
        ids.putAll(found.get());
        terminals.put(command, process);
        break;
      }
      if (Instant.now().isAfter(deadline) || (ended && !mayRepeat(command, process))) {
        fail(
            "$ %s%nThe page shows:%n%s%nIt printed:%n%s%nThe log:%n%s",
            command, shown.text(), output, Files.readString(folder.resolve(LOG)));
      }
      if (ended) {
        process = start(command);
      }
    }
  }

  private void interrupt(String words) throws InterruptedException {
    for (Map.Entry<String, Process> terminal : terminals.entrySet()) {
      if (terminal.getKey().startsWith(words)) {
        terminal.getValue().destroy();
        int _ = terminal.getValue().waitFor();
      }
    }
  }

  /** On a busy machine a verb can run out of time. Its exit code then says that nothing changed. */
  private static boolean mayRepeat(String command, Process ended) {
    return LOOKS.matcher(command).find()
        || (command.startsWith("./ordinal ") && ended.exitValue() == NO_ANSWER);
  }

  private Process start(String command) throws IOException {
    String typed =
        WORD.matcher(ports.withOptions(command))
            .replaceAll(word -> Matcher.quoteReplacement(idOfThisRun(word.group())));
    // Each command has a shell of its own, so a file carries the variables to the next.
    String script =
        STAYS.matcher(command).find()
            ? "exec " + typed + " 2>>" + LOG
            : typed + "\ncode=$?; export -p >.env; exit $code";
    ProcessBuilder shell = Program.of(folder, "bash", "-c", ". ./.env\n" + script);
    Map<String, String> environment = shell.environment();
    environment.putAll(variables);
    environment.putAll(ports.variables());
    environment.put("PATH", System.getenv("PATH"));
    environment.putAll(Ordinal.variables());
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    environment.put("AWS_CONFIG_FILE", folder.resolve("no-aws-config").toString());
    Process process = shell.redirectOutput(outputOf(started.size()).toFile()).start();
    started.add(process);
    return process;
  }

  private String idOfThisRun(String word) {
    return ids.getOrDefault(word, word);
  }

  private Path outputOf(Process process) {
    return outputOf(started.indexOf(process));
  }

  private Path outputOf(int number) {
    return folder.resolve("output-" + number);
  }

  @Override
  public void close() {
    for (Process process : started.reversed()) {
      // Asked to end, 'up' stops its replicas itself and does not start them again.
      List<ProcessHandle> children = process.descendants().toList();
      process.destroy();
      Process _ = process.onExit().completeOnTimeout(process, 1, TimeUnit.MINUTES).join();
      process.destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }
}
