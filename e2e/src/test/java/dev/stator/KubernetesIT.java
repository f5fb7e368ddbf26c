package dev.stator;

import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/**
 * Runs all tests on Kubernetes in one JVM, so that they share one cluster.
 *
 * <p>Failsafe starts classes in the order of their full names. This class takes longest, and its package puts it first.
 */
@Suite(failIfNoTests = false) // the tags of a run may select none
@SelectPackages("dev.stator.e2e.k8s")
@IncludeClassNamePatterns(".*IT")
class KubernetesIT {}
