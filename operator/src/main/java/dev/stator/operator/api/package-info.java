/**
 * The resource {@link dev.stator.operator.api.KeyValueStore}, the only one that a user writes: its types, its defaults,
 * its rules, and {@link dev.stator.operator.api.Manifest reading it from YAML} as an API server would.
 *
 * <p>The types are the only source. The CustomResourceDefinition in {@code crds/} is generated from their annotations.
 * A manifest without Kubernetes is read by that same definition, with the same unknown fields, defaults and
 * refusals. So a manifest means the same to {@code stator up} and to {@code kubectl apply}. Only a rule is written
 * twice, as a CEL text and as a Java predicate; both stand side by side in {@link dev.stator.operator.api.Rules}.
 *
 * <p>This package knows nothing of clusters, reconciling, nodes or the ring. Its input is YAML, and its output is a
 * checked resource or a list of problems.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.operator.api;
