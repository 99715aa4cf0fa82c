/** Translates the API of AWS Batch to the job queue and to task definitions. */
@Internal
@NullMarked
package dev.ordinal.batch.aws;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
