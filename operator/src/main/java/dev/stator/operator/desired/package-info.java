/**
 * Builds the Kubernetes objects of a store by pure functions of the resource: StatefulSets, Services, the
 * PodDisruptionBudget, the ring's ConfigMaps, and Secrets. Callers use {@link
 * dev.stator.operator.desired.StoreObjects}. Equal input gives equal objects, field for field, so a restarted or
 * upgraded operator changes nothing. Golden files in the tests check that.
 *
 * <p>Certificates are the exception, since keys are random. Existing certificates stay while they are good.
 *
 * <p>This package reads nothing from the Kubernetes cluster: the caller passes the current objects.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.operator.desired;
