package dev.ordinal.testsupport;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Sets Awaitility's defaults before the first test. No test changes them. */
public final class AwaitilityDefaults implements LauncherSessionListener {
  /** For the service loader. */
  public AwaitilityDefaults() {}

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    apply();
  }

  /** Sets the defaults. A program that a test starts calls this itself. */
  public static void apply() {
    // Only a failing test waits this long, so the limit can suit a slow and busy machine.
    Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
    Awaitility.setDefaultPollDelay(Duration.ZERO);
    Awaitility.setDefaultPollInterval(Duration.ofMillis(10));
  }
}
