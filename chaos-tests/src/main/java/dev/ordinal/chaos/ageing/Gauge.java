package dev.ordinal.chaos.ageing;

/** What an ageing run measures. */
enum Gauge {
  FILES("files", "", 40),
  STATE_DISK("disk of state", "MiB", 4),
  /** Write-ahead files and tables come and go in steps of 4 MiB. */
  LOG_DISK("disk of log", "MiB", 16),
  /** A restart empties the caches of versions, which take up to 32 MiB. */
  HEAP("heap", "MiB", 32),
  OPEN_FILES("open files", "", 40),
  START("start time", "ms", 1_000);

  final String label;
  final String unit;

  /** A rise by this much is no growth, but the normal variation of the figure. */
  final double noise;

  Gauge(String label, String unit, double noise) {
    this.label = label;
    this.unit = unit;
    this.noise = noise;
  }

  String format(double value) {
    return (Math.round(value) + " " + unit).strip();
  }
}
