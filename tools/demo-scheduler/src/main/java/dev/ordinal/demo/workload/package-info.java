/** Reads and writes workloads as CSV files, and provides the built-in workload. */
@NullMarked
package dev.ordinal.demo.workload;

import org.jspecify.annotations.NullMarked;
