/** Translates the calls of EC2, SQS, STS and Secrets Manager that programs for ECS make. */
@NullMarked
package dev.ordinal.manager.aws;

import org.jspecify.annotations.NullMarked;
