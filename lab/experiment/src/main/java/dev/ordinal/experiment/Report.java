package dev.ordinal.experiment;

import dev.ordinal.simulation.trace.PlotPage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The report of an experiment.
 *
 * @param command the command that reproduces the figures
 */
record Report(String command, List<Chapter> chapters) {
  private static final String PAGE = "report.html";

  Report {
    chapters = List.copyOf(chapters);
  }

  /** Writes the page and a table for each chapter into {@code folder}. Returns the page. */
  Path write(Path folder) throws IOException {
    for (Chapter chapter : chapters) {
      chapter.table().write(folder.resolve(chapter.name() + ".csv"));
    }
    Path page = folder.resolve(PAGE);
    PlotPage.write(page, "/dev/ordinal/experiment/report.html", this);
    return page;
  }
}
