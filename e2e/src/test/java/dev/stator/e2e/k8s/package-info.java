/**
 * Tests on a real Kubernetes that act as its users do: they install the operator, apply manifests, put and get from
 * pods, and break things. {@code KubernetesIT} runs the classes at the same time on one cluster, so each class either
 * has namespaces of its own or locks the store that it shares. The machine may be overloaded: only classes with the tag
 * {@code alone} assert that no request fails.
 */
@NullMarked
package dev.stator.e2e.k8s;

import org.jspecify.annotations.NullMarked;
