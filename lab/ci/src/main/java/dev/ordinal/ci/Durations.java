package dev.ordinal.ci;

import static java.util.Comparator.comparingLong;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** How long each job took. A file of them has lines of seconds and a job's name. */
final class Durations {
  private final Map<String, Long> recorded = new HashMap<>();
  private final Map<String, Long> measured = new HashMap<>();

  static Durations read(Path file) throws IOException {
    Durations durations = new Durations();
    for (String line : Files.readAllLines(file)) {
      String[] words = line.strip().split(" ", 2);
      if (words.length != 2 || !words[0].matches("\\d{1,9}")) {
        throw new IOException(file + " has the line '" + line + "'; write SECONDS NAME");
      }
      durations.recorded.put(words[1], Long.parseLong(words[0]));
    }
    return durations;
  }

  /** An unknown job may be long, so it goes first. */
  List<Job> longestFirst(List<Job> jobs) {
    return jobs.stream()
        .sorted(comparingLong(job -> -recorded.getOrDefault(job.name(), Long.MAX_VALUE)))
        .toList();
  }

  /** Of two classes with the same simple name, the longer counts. */
  synchronized void measure(Job job, Duration took) {
    measured.merge(job.name(), took.toSeconds(), Math::max);
  }

  /** Writes the measured durations, and the recorded ones of the other {@code existing} classes. */
  synchronized void write(Path file, List<String> existing) throws IOException {
    Map<String, Long> all = new TreeMap<>(recorded);
    all.keySet()
        .removeIf(
            job -> existing.stream().noneMatch(name -> name.endsWith("." + job.split(" ", 2)[0])));
    all.putAll(measured);
    Files.createDirectories(file.getParent());
    Files.write(
        file, all.entrySet().stream().map(job -> job.getValue() + " " + job.getKey()).toList());
  }
}
