/**
 * The benchmark of large data, which {@code e2e/large-data} runs. It knows a store only by its {@code stator} command,
 * its ports and {@code /proc}, so it measures any built checkout. {@code docs/reference/BENCHMARKS.md} describes the
 * jobs. {@code e2e/compare} and {@code e2e/soak} share its fixtures.
 */
@NullMarked
package dev.stator.e2e.large;

import org.jspecify.annotations.NullMarked;
