package dev.stator.e2e.k8s;

import dev.stator.e2e.Shell;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

/**
 * Makes namespaces like those of a company: they enforce Pod Security, deny all connections, and send Stator's objects
 * to {@link WebhookProgram}. Other namespaces are not affected.
 */
final class CompanyPolicies {
    private static final String NAMESPACE = "company";

    private static final String CERTIFICATE = """
            openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=webhook -keyout key.pem -out webhook.pem \
              -addext subjectAltName=DNS:webhook.company.svc
            openssl pkcs12 -export -in webhook.pem -inkey key.pem -passout pass:%s -out webhook.p12
            """.formatted(WebhookProgram.PASSWORD);

    private static final String WEBHOOK = """
            apiVersion: v1
            kind: Service
            metadata: {name: webhook}
            spec: {selector: {app: webhook}, ports: [{port: 443, targetPort: 8443}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: webhook, labels: {app: webhook}}
            spec:
              terminationGracePeriodSeconds: 0
              securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
              containers:
              - name: java
                image: %s
                command: [java, -Xmx64m, "%s", -cp, "/files:/app/libs/*", %s, /files/keys, "%s"]
                resources: {requests: {cpu: 100m}}
                readinessProbe: {tcpSocket: {port: 8443}, periodSeconds: 2}
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                volumeMounts: [{name: files, mountPath: /files}]
              volumes:
              - name: files
                configMap:
                  name: webhook
                  items:
                  - {key: webhook.p12, path: keys}
                  - {key: WebhookProgram.class, path: dev/stator/e2e/k8s/WebhookProgram.class}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingWebhookConfiguration
            metadata: {name: company}
            webhooks:
            - name: policies.company.test
              admissionReviewVersions: [v1]
              sideEffects: None
              timeoutSeconds: 30
              clientConfig: {service: {namespace: company, name: webhook}, caBundle: %s}
              namespaceSelector: {matchLabels: {policies: company}}
              objectSelector: {matchLabels: {app.kubernetes.io/name: stator}}
              matchConditions: # the controller of Deployments would undo each stamp
              - {name: not-replica-sets, expression: "request.kind.kind != 'ReplicaSet'"}
              rules:
              - {operations: [CREATE, UPDATE], apiGroups: ["*"], apiVersions: ["*"], resources: ["*"],
                 scope: Namespaced}
            """;

    /** The client pod may connect to anything, so that only the store's own policy can refuse it. */
    private static final String NETWORK = """
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: deny-all}
            spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
            ---
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: client}
            spec:
              podSelector: {matchExpressions: [{key: app.kubernetes.io/name, operator: DoesNotExist}]}
              policyTypes: [Egress]
              egress: [{}]
            """;

    private final Installation installed;
    private final Kubectl kubectl;

    private CompanyPolicies(Installation installed) {
        this.installed = installed;
        this.kubectl = installed.openNamespace(NAMESPACE);
    }

    /** @param image an image with Java and Jackson, as that of the operator */
    static CompanyPolicies start(Installation installed, String image, Path directory) {
        CompanyPolicies company = new CompanyPolicies(installed);
        new Shell(directory).run(List.of("sh", "-ec", CERTIFICATE), 60).orFail();
        installed.machine().copy(directory.resolve("webhook.p12"));
        installed.machine().copy(Path.of("target/test-classes/dev/stator/e2e/k8s/WebhookProgram.class"));
        company.kubectl.run("create", "configmap", "webhook", "--from-file=webhook.p12,WebhookProgram.class");
        company.kubectl.apply(WEBHOOK.formatted(
                image,
                "-XX:TieredStopAtLevel=1",
                WebhookProgram.class.getName(),
                installed.clientImage(),
                base64(directory.resolve("webhook.pem"))));
        company.kubectl.run("wait", "pod/webhook", "--for=condition=Ready", Kubectl.TIMEOUT);
        return company;
    }

    private static String base64(Path file) {
        try {
            return Base64.getEncoder().encodeToString(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns when the webhook judges the objects of the new namespace. */
    Kubectl openNamespace(String name) {
        Kubectl opened = installed.openNamespace(name);
        opened.apply(NETWORK);
        opened.run("label", "namespace", name, "policies=company");
        awaitAnswer(opened, "the label team is missing");
        return opened;
    }

    /** Lets the API server fail to reach the webhook, or reach it again. */
    void setDown(Kubectl judged, boolean isDown) {
        kubectl.run(
                "patch",
                "mutatingwebhookconfiguration/company",
                "--type=json",
                "-p",
                "[{op: replace, path: /webhooks/0/clientConfig/service/name, value: %s}]"
                        .formatted(isDown ? "nowhere" : "webhook"));
        awaitAnswer(judged, isDown ? "failed calling webhook" : "the label team is missing");
    }

    private static void awaitAnswer(Kubectl judged, String words) {
        String probe =
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: probe, labels: {app.kubernetes.io/name: stator}}}";
        Eventually.byKubectl("the answer '" + words + "'")
                .until(() -> judged.attemptWith("create", probe, "--dry-run=server")
                        .err()
                        .contains(words));
    }

    /** Returns the operator's writes in a namespace so far, as kinds and names. */
    List<String> writesOfTheOperator(Kubectl judged) {
        String prefix = "system:serviceaccount:%s:stator-operator %s "
                .formatted(Installation.OPERATOR_NAMESPACE, judged.namespace());
        return kubectl.run("logs", "webhook")
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    void remove() {
        kubectl.run("delete", "mutatingwebhookconfiguration/company");
        installed.deleteNamespaces(NAMESPACE);
    }
}
