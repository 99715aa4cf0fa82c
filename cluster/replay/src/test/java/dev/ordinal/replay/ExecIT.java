package dev.ordinal.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.replay.measure.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs schedulers that are shell scripts. */
class ExecIT {
  /** It starts the last waiting job of each state. */
  private static final String SCRIPT =
      """
      [ "$ORDINAL_REPLAY" = 1 ] || exit 1
      while read -r state; do
        order=$(echo "$state" | sed 's/.*"order":"\\([0-9]*\\)".*/\\1/')
        job=$(echo "$state" | sed -n 's/.*"name":\\("[^"]*"\\)[^{]*"WAITING".*/\\1/p')
        item='{"job":'$job',"action":"START"}'
        echo '{"order":'$order',"items":['${job:+$item}']}'
      done
      """;

  @TempDir private Path folder;

  @Test
  void aScriptCompetesWithAJavaPolicy() throws IOException {
    Path script = Files.writeString(folder.resolve("jobs.sh"), SCRIPT);
    Path source =
        Files.writeString(
            folder.resolve("Mine.java"),
            """
            import dev.ordinal.batch.policy.*;
            class Mine {
              static JobPolicy policy() {
                return state -> {
                  JobPlan plan = new JobPlan();
                  state.jobs().stream().filter(job -> job.getStarts() == 0).forEach(plan::start);
                  return plan;
                };
              }
            }
            """);

    Report report =
        replay("sh '" + script + "'", "10m", source, "--compete", "--checkpoint=0", "--json")
            .report();

    assertThat(report.runs())
        .extracting(Report.Run::name)
        .containsExactly("Mine", "jobs-2", "competing");
    assertThat(report.runs())
        .allSatisfy(run -> assertThat(run.tasks().completionSeconds().mean()).isEqualTo(15));
  }

  @Test
  void whatAChildDoesWrongIsNamed() throws IOException {
    assertRefused(replay("./missing 2>/dev/null", "10m"), "could not be started");
    assertRefused(replay("exit 3", "10m"), "exit code 3");
    assertRefused(replay("cat >/dev/null; true", "1s"), "sent no plan within 1 s");
    assertRefused(answering("hello"), "wrote 'hello', but this is no Plan");
    assertRefused(answering("{}"), "give it the order of its state");
    assertRefused(answering("{\"order\":1,\"wakeAt\":\"NaN\"}"), "wakeAt is NaN");
    assertRefused(answering("{\"order\":1}\\n{}"), "more than one line");
  }

  private ReplayCommand answering(String line) throws IOException {
    return replay("while read -r state; do env printf '" + line + "\\n'; done", "10m");
  }

  private static void assertRefused(ReplayCommand command, String message) {
    assertThat(command.err()).contains(message);
    assertThat(command.exitCode()).isEqualTo(2);
  }

  private ReplayCommand replay(String command, String timeout, Object... more) throws IOException {
    String nodes = "sn,cpu_milli,memory_mib,gpu,model\na,8000,1024,2,T4\nb,8000,1024,2,T4\n";
    String jobs = "job_id,num_gpu,submit_time,duration\n0,1,0,10\n1,4,30,20\n";
    return ReplayCommand.run(
        Stream.concat(
            Stream.of(
                "--nodes=" + Files.writeString(folder.resolve("nodes.csv"), nodes),
                "--tiresias=" + Files.writeString(folder.resolve("jobs.csv"), jobs),
                "--scheduler=none",
                "--exec=" + command,
                "--exec-timeout=" + timeout),
            Stream.of(more)));
  }
}
