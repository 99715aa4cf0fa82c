package dev.ordinal.batch.aws;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names a job, or one task of an array or a gang.
 *
 * @param number null: the whole job
 */
record JobId(String job, @Nullable Integer number) {
  private static final Pattern TEXT = Pattern.compile("([\\w-]+)(?:[:#](\\d{1,5}))?");
  private static final int STEM_MAX = 60;

  static JobId parse(Realm realm, String text) {
    Matcher parts = TEXT.matcher(BatchArn.JOB.nameIn(realm, text));
    if (!parts.matches()) {
      throw EcsException.client("'%s' is no job ID.", text);
    }
    return new JobId(
        parts.group(1), parts.group(2) == null ? null : Integer.valueOf(parts.group(2)));
  }

  /** Returns how the IDs of jobs with this name begin. So a search by name reads only those. */
  static String stem(String jobName) {
    return jobName.substring(0, Math.min(jobName.length(), STEM_MAX)).toLowerCase(Locale.ROOT);
  }
}
