package dev.ordinal.experiment;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Executes independent runs in parallel and shows the progress. */
record Workers(int threads, PrintWriter progress) {
  /** One run. Its result depends only on its arguments. */
  interface Run<P, T> {
    T of(P point, int seed);
  }

  /**
   * Runs every point with the seeds from 1 to {@code seeds}.
   *
   * @param what the name shown in the progress
   * @return the results in the order of points and seeds
   */
  <P, T> Map<P, List<T>> all(String what, List<P> points, int seeds, Run<P, T> run)
      throws InterruptedException {
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    List<Map.Entry<P, Future<T>>> runs = new ArrayList<>();
    for (P point : points.stream().distinct().toList()) {
      IntStream.rangeClosed(1, seeds)
          .forEach(seed -> runs.add(Map.entry(point, pool.submit(() -> run.of(point, seed)))));
    }
    Map<P, List<T>> results = new LinkedHashMap<>();
    int done = 0;
    try {
      for (Map.Entry<P, Future<T>> each : runs) {
        results.computeIfAbsent(each.getKey(), _ -> new ArrayList<>()).add(each.getValue().get());
        progress.printf("\r%s: %d of %d runs", what, ++done, runs.size()).flush();
      }
      return results;
    } catch (ExecutionException e) {
      throw new IllegalStateException(
          "%s: a run of %s failed".formatted(what, runs.get(done).getKey()), e.getCause());
    } finally {
      pool.shutdownNow();
      progress.println();
    }
  }
}
