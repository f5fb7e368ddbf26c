package dev.stator.operator.plan.model;

import java.util.Optional;

/**
 * The StatefulSet of a pool.
 *
 * @param templateHash the hash of its template; an empty text if the operator did not write the template
 * @param isHeeded whether its controller has seen its newest version: until then it may make pods of the one before
 * @param refusal the reason why Kubernetes does not make the missing pods, if known
 */
public record PoolState(int replicas, String templateHash, boolean isHeeded, Optional<String> refusal) {}
