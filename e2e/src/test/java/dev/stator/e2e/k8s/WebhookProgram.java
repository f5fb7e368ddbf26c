package dev.stator.e2e.k8s;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Instant;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * The admission webhook of {@link CompanyPolicies}, which runs in a pod. It refuses objects without the label {@code
 * team}, and those with the label {@code forbidden}. It puts a sidecar first, raises the node's CPU request, rounds
 * claims of 1Gi up, and stamps the time. It prints a line for each write.
 */
final class WebhookProgram {
    static final String PASSWORD = "webhook";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SIDECAR = """
            {"name": "mesh", "image": "%s", "command": ["sh", "-c", "trap exit TERM; while sleep 1; do :; done"],
             "securityContext": {"runAsUser": 1000, "allowPrivilegeEscalation": false,
               "capabilities": {"drop": ["ALL"]}}}
            """;

    private WebhookProgram() {}

    /** @param args the file of the key store, and the image of the sidecar */
    public static void main(String[] args) throws IOException, GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(new File(args[0]), PASSWORD.toCharArray()), PASSWORD.toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        JsonNode sidecar = JSON.readTree(SIDECAR.formatted(args[1]));
        HttpsServer server = HttpsServer.create(new InetSocketAddress(8443), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", exchange -> review(exchange, sidecar));
        server.start();
    }

    private static void review(HttpExchange exchange, JsonNode sidecar) throws IOException {
        ObjectNode review = (ObjectNode) JSON.readTree(exchange.getRequestBody());
        JsonNode request = review.remove("request");
        ObjectNode object = (ObjectNode) request.get("object");
        ObjectNode response =
                review.putObject("response").put("uid", request.get("uid").asText());
        if (!object.at("/metadata/labels").has("team")) {
            response.put("allowed", false).putObject("status").put("message", "the label team is missing");
        } else if (object.findValues("labels").stream().anyMatch(labels -> labels.has("forbidden"))) {
            response.put("allowed", false).putObject("status").put("message", "the label forbidden is not allowed");
        } else {
            change(object, request.get("operation").asText().equals("CREATE"), sidecar);
            ArrayNode patch = JSON.createArrayNode();
            object.retain("metadata", "spec")
                    .forEachEntry((field, value) -> patch.addObject()
                            .put("op", "replace")
                            .put("path", "/" + field)
                            .set("value", value));
            response.put("allowed", true).put("patchType", "JSONPatch").put("patch", JSON.writeValueAsBytes(patch));
        }
        System.out.println(String.join(
                " ",
                request.at("/userInfo/username").asText(),
                request.get("namespace").asText(),
                request.at("/kind/kind").asText(),
                request.path("name").asText()));
        byte[] answer = JSON.writeValueAsBytes(review);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, answer.length);
        exchange.getResponseBody().write(answer);
        exchange.close();
    }

    private static void change(ObjectNode object, boolean isNew, JsonNode sidecar) {
        String kind = object.get("kind").asText();
        String now = Instant.now().toString();
        object.withObject("/metadata/annotations").put("company/time", now);
        if (kind.equals("StatefulSet")) {
            object.withObject("/spec/template/metadata/annotations").put("company/time", now);
            inject(object.withArray("/spec/template/spec/containers"), sidecar);
        } else if (kind.equals("Pod") && isNew) {
            inject(object.withArray("/spec/containers"), sidecar);
        } else if (object.at("/spec/resources/requests/storage").asText().equals("1Gi")) {
            object.withObject("/spec/resources/requests").put("storage", "4Gi");
        }
    }

    private static void inject(ArrayNode containers, JsonNode sidecar) {
        for (JsonNode container : containers) {
            if (container.get("name").asText().equals("node")) {
                ((ObjectNode) container).withObject("/resources/requests").put("cpu", "30m");
            }
        }
        if (!containers.findValuesAsText("name").contains("mesh")) {
            containers.insert(0, sidecar);
        }
    }
}
