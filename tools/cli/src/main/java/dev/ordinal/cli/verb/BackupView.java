package dev.ordinal.cli.verb;

import dev.ordinal.client.admin.BackupStatus;
import dev.ordinal.terminal.MomentArgument;
import java.time.Duration;
import java.time.Instant;

/** The last backup, as {@code status} prints it. This record is the JSON form. */
record BackupView(long order, String time, long ageSeconds) {
  static BackupView of(BackupStatus backup, Instant now) {
    long age = Math.max(0, Duration.between(backup.time(), now).toSeconds());
    return new BackupView(backup.order().value(), MomentArgument.text(backup.time()), age);
  }

  String text() {
    return "last backup: %s ago, through order ID %,d".formatted(age(), order);
  }

  private String age() {
    Duration age = Duration.ofSeconds(ageSeconds);
    if (age.toDays() >= 2) {
      return age.toDays() + " days";
    }
    if (age.toHours() >= 2) {
      return age.toHours() + " h";
    }
    return age.toMinutes() >= 2 ? age.toMinutes() + " min" : ageSeconds + " s";
  }
}
