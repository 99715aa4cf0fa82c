package dev.ordinal.ci.queue;

import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** How long each job took. The file has lines of seconds and a job's name. */
public final class Durations {
  public static final String FILE = ".ci/durations";

  /** Shorter jobs keep their order, so that those of one module follow each other in a warm JVM. */
  private static final long LONG_SECONDS = 60;

  private final Path file;
  private final Map<String, Long> seconds = new TreeMap<>();

  /** Reads the file of the project in {@code root}. */
  public Durations(Path root) throws IOException {
    file = root.resolve(FILE);
    for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
      String[] words = line.strip().split(" ", 2);
      if (words.length != 2 || !words[0].matches("\\d{1,9}")) {
        throw new IOException(FILE + " has the line '" + line + "'; delete that line");
      }
      seconds.put(words[1], Long.parseLong(words[0]));
    }
  }

  /** An unknown job may be long, so it counts as just long. */
  public long secondsOf(Job job) {
    return seconds.getOrDefault(job.name(), LONG_SECONDS);
  }

  /** Heavy jobs run one after the other, so they go before all others. */
  public List<Job> longestFirst(Collection<Job> jobs) {
    return jobs.stream()
        .sorted(
            Comparator.comparingInt(Job::weight)
                .thenComparingLong(job -> secondsOf(job) < LONG_SECONDS ? 0 : secondsOf(job))
                .reversed())
        .toList();
  }

  /** Ignores the usual noise, which would change every line in every run. */
  public void measure(Job job, Duration took) {
    seconds.merge(
        job.name(),
        took.toSeconds(),
        (old, now) -> Math.abs(now - old) > Math.max(10, old / 3) ? now : old);
  }

  /** Writes the file, without the jobs that do not exist any more. */
  public void write(Collection<Job> existing) throws IOException {
    seconds.keySet().retainAll(existing.stream().map(Job::name).collect(toSet()));
    Files.write(
        file, seconds.entrySet().stream().map(job -> job.getValue() + " " + job.getKey()).toList());
  }
}
