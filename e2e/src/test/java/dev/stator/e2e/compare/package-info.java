/**
 * The comparison of Stator with Cassandra and with other builds or settings, which {@code e2e/compare} runs. It knows a
 * system by its client and by {@code /proc}. The classes that need Cassandra's jars are in
 * {@code e2e/compare-cassandra}, outside the build. {@code docs/reference/BENCHMARKS.md} describes the method.
 */
@NullMarked
package dev.stator.e2e.compare;

import org.jspecify.annotations.NullMarked;
