/** The reading calls of CloudWatch Logs, for the containers that use the log driver awslogs. */
@NullMarked
package dev.ordinal.manager.cloudwatch;

import org.jspecify.annotations.NullMarked;
