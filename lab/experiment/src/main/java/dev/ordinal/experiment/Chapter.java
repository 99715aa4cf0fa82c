package dev.ordinal.experiment;

import java.util.List;

/**
 * A chapter of the report: one measurement.
 *
 * @param name the name of the CSV file
 * @param text describes the measurement in a few sentences
 * @param findings the main results, one line each
 */
record Chapter(
    String name,
    String title,
    String text,
    List<String> findings,
    List<Plot> plots,
    ReportTable table) {
  Chapter {
    findings = List.copyOf(findings);
    plots = List.copyOf(plots);
  }
}
