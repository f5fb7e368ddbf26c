package dev.stator.e2e.k8s;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.testcontainers.DockerClientFactory;

/**
 * Marks tests that take a {@link Installation}: a cluster with the operator. All tests share one. It is removed
 * after the last test, even if tests fail. They run with {@code -Pfaults} only.
 *
 * <p>{@code STATOR_E2E_KUBECONFIG} names a cluster to use, whose nodes pull images from {@code STATOR_E2E_REGISTRY}.
 * Without it a K3s is started in Docker. Without Docker the tests are skipped, but fail where {@code CI} is set.
 */
@Tag("ci")
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(OnKubernetes.Extension.class)
@interface OnKubernetes {

    /** Creates the installation when the first test needs it, and knows whether one is possible. */
    final class Extension implements ExecutionCondition, ParameterResolver {
        private static final String MISSING =
                "no Kubernetes: neither Docker runs here nor does STATOR_E2E_KUBECONFIG name a cluster; tests on it "
                        + "are skipped";

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            boolean isRequired = System.getenv("CI") != null;
            if (isRequired || kubeConfig() != null || hasDocker(context)) {
                return ConditionEvaluationResult.enabled("a Kubernetes cluster is available");
            }
            return ConditionEvaluationResult.disabled(MISSING);
        }

        private static boolean hasDocker(ExtensionContext context) {
            return context.getRoot()
                    .getStore(ExtensionContext.Namespace.GLOBAL)
                    .computeIfAbsent("docker", key -> askDocker(), Boolean.class);
        }

        private static boolean askDocker() {
            boolean isThere = DockerClientFactory.instance().isDockerAvailable();
            if (!isThere) {
                System.out.println(MISSING);
            }
            return isThere;
        }

        private static @Nullable String kubeConfig() {
            return System.getenv("STATOR_E2E_KUBECONFIG");
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType().equals(Installation.class);
        }

        @Override
        public Installation resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRoot()
                    .getStore(ExtensionContext.Namespace.GLOBAL)
                    .computeIfAbsent(Installation.class, key -> Installation.open(machine()), Installation.class);
        }

        private static Machine machine() {
            String kubeConfig = kubeConfig();
            return kubeConfig == null ? K3sMachine.start() : GivenMachine.of(Path.of(kubeConfig));
        }
    }
}
