/**
 * Exports the metrics that are computed at each scrape. Those of requests are in {@code http.admin}.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.metrics;
