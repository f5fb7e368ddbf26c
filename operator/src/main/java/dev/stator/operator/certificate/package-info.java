/**
 * Certificates of a store: one authority for clients, one for traffic between nodes, and the certificates that they
 * sign. All keys are EC P-256, and all input and output is PEM text.
 *
 * <p>This package knows nothing of files, Secrets, Kubernetes or the clock: the caller passes the time and stores the
 * results. Only the keys are random.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.operator.certificate;
