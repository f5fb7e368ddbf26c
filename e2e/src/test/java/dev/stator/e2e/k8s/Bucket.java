package dev.stator.e2e.k8s;

import dev.stator.e2e.SeaweedFs;
import dev.stator.testkit.Eventually;

/**
 * The bucket {@code backups} of a SeaweedFS in a namespace of its own. The pod gets {@code weed} from the PATH. That
 * program needs glibc, which the image with {@code curl} may lack, so it runs in the operator's image.
 */
final class Bucket {
    static final String SECRET_KEY = "secret-of-the-test";

    private static final String FILES = "http://127.0.0.1:8888/buckets/backups/";
    private static final String SERVER = """
            apiVersion: v1
            kind: Service
            metadata: {name: s3}
            spec: {selector: {app: s3}, ports: [{port: 8333}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: s3, labels: {app: s3}}
            spec:
              automountServiceAccountToken: false
              enableServiceLinks: false # weed would read S3_PORT as an option
              terminationGracePeriodSeconds: 0
              securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
              containers:
              - name: weed
                image: %s
                command: [sh, -ec]
                args:
                - |
                  until [ -x /tmp/weed ]; do sleep 1; done
                  exec /tmp/weed server -dir=/tmp -ip=127.0.0.1 -master.telemetry=false -master.peers=none \\
                    -master.volumeSizeLimitMB=64 -volume.max=20 -s3 -s3.ip.bind=0.0.0.0 -s3.port.iceberg=0
                env:
                - {name: AWS_ACCESS_KEY_ID, value: tester}
                - {name: AWS_SECRET_ACCESS_KEY, value: %s}
                - {name: AWS_EC2_METADATA_DISABLED, value: "true"}
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                volumeMounts: [{name: tmp, mountPath: /tmp}]
              - name: curl
                image: %s
                command: [sleep, "86400"]
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                volumeMounts: [{name: tmp, mountPath: /tmp}]
              volumes: [{name: tmp, emptyDir: {}}]
            """;

    private final Kubectl kubectl;
    private final String namespace;

    private Bucket(Kubectl kubectl, String namespace) {
        this.kubectl = kubectl;
        this.namespace = namespace;
    }

    static Bucket start(Installation installed, String namespace) {
        Kubectl kubectl = installed.openNamespace(namespace);
        String withGlibc = installed.operatorImage();
        kubectl.apply(SERVER.formatted(withGlibc, SECRET_KEY, installed.clientImage()));
        kubectl.copyProgram(SeaweedFs.program(), "s3", "weed");
        Bucket bucket = new Bucket(kubectl, namespace);
        Eventually.byKubectl("the bucket")
                .untilAsserted(() -> bucket.run("curl -sS http://127.0.0.1:8333/ && curl -fsS -X POST " + FILES));
        return bucket;
    }

    /** Creates the Secret of the manual in a store's namespace. */
    void writeSecret(Kubectl store, String secretKey) {
        String create = Manual.BACKUP.section("Set up backups").block("bash").strip();
        store.script(variables(secretKey) + create + " --from-literal=AWS_EC2_METADATA_DISABLED=true"
                + " --from-literal=JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1");
    }

    /** Returns the commands that set the variables of the manual. */
    private String variables(String secretKey) {
        return """
                AWS_ACCESS_KEY_ID=tester AWS_SECRET_ACCESS_KEY=%s AWS_REGION=us-east-1
                AWS_ENDPOINT_URL=http://s3.%s.svc:8333
                """.formatted(secretKey, namespace);
    }

    /** Cuts a part of the backup in this folder short, and returns the name of the part. */
    String cutPartShort(String folder) {
        String part = run("curl -fsS " + FILES + folder + "/manifest.json | grep -o 'part-[^\"]*zst' | head -n 1")
                .strip();
        run("curl -fsS -o /tmp/whole " + FILES + folder + "/" + part + " && head -c 20 /tmp/whole > /tmp/short");
        run("curl -fsS -T /tmp/short " + FILES + folder + "/" + part);
        return part;
    }

    /** Undoes {@link #cutPartShort}. */
    void repair(String folder, String part) {
        run("curl -fsS -T /tmp/whole " + FILES + folder + "/" + part);
    }

    private String run(String script) {
        return kubectl.run("exec", "s3", "-c", "curl", "--", "sh", "-ec", script);
    }
}
