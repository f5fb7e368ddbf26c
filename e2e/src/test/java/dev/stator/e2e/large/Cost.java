package dev.stator.e2e.large;

/**
 * What processes have used in a span of time.
 *
 * @param readBytes {@code rchar}: from files, cached or not
 * @param writtenBytes what the whole machine has written to its disks
 */
record Cost(double seconds, double cpuSeconds, long readBytes, long writtenBytes) {}
