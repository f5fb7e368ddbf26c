package dev.stator;

import org.junit.platform.suite.api.ConfigurationParameter;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/**
 * Runs all tests on Kubernetes in one JVM, so that they share one cluster. They mostly wait, so their classes run at
 * the same time, and classes that share a store take turns by a lock.
 *
 * <p>Failsafe starts classes in the order of their full names. This class takes longest, and its package puts it first.
 */
@Suite(failIfNoTests = false) // the tags of a run may select none
@SelectPackages("dev.stator.e2e.k8s")
@IncludeClassNamePatterns(".*IT")
@ConfigurationParameter(key = "junit.jupiter.execution.parallel.enabled", value = "true")
@ConfigurationParameter(key = "junit.jupiter.execution.parallel.mode.classes.default", value = "concurrent")
@ConfigurationParameter(key = "junit.jupiter.execution.parallel.config.strategy", value = "fixed")
@ConfigurationParameter(key = "junit.jupiter.execution.parallel.config.fixed.parallelism", value = "16")
class KubernetesIT {}
