package dev.ordinal.replay.report;

import dev.ordinal.replay.measure.Report;
import tools.jackson.databind.json.JsonMapper;

/** A report as one JSON object on one line. */
public final class ReportJson {
  static final JsonMapper MAPPER = JsonMapper.builder().build();

  private ReportJson() {}

  public static String of(Report report) {
    return MAPPER.writeValueAsString(report);
  }
}
