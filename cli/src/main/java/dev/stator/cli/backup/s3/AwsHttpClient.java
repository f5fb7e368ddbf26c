package dev.stator.cli.backup.s3;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.TrustManager;
import org.apache.hc.client5.http.ConnectTimeoutException;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;

/**
 * Sends each request of the SDK through its {@link HttpProxy}, or directly, and tells the failures of a proxy from
 * those of the server. The SDK's own client has one proxy for all schemes. Any thread.
 */
final class AwsHttpClient implements SdkHttpClient {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final int PROXY_AUTHENTICATION_REQUIRED = 407;

    private final AwsSettings settings;
    private final Optional<TrustManager[]> trusted;
    private final Map<Optional<HttpProxy>, SdkHttpClient> clients = new ConcurrentHashMap<>();

    /** The servers to which the proxy has passed a request. */
    private final Set<String> reached = ConcurrentHashMap.newKeySet();

    AwsHttpClient(AwsSettings settings, Optional<TrustManager[]> trusted) {
        this.settings = settings;
        this.trusted = trusted;
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        URI target = request.httpRequest().getUri();
        Optional<HttpProxy> proxy;
        try {
            proxy = HttpProxy.of(target, settings);
        } catch (IllegalArgumentException e) {
            throw S3Failures.explained(String.valueOf(e.getMessage()), e);
        }
        ExecutableHttpRequest prepared =
                clients.computeIfAbsent(proxy, this::open).prepareRequest(request);
        return proxy.isEmpty() ? prepared : new Proxied(prepared, proxy.get(), target.getAuthority());
    }

    @Override
    public void close() {
        clients.values().forEach(SdkHttpClient::close);
    }

    /** Java's own properties, such as {@code http.proxyHost}, hold where the variables name no proxy. */
    private SdkHttpClient open(Optional<HttpProxy> proxy) {
        ProxyConfiguration.Builder route = ProxyConfiguration.builder()
                .useEnvironmentVariableValues(false)
                .useSystemPropertyValues(proxy.isEmpty());
        proxy.ifPresent(through -> route.endpoint(through.url()));
        proxy.filter(through -> !through.user().isEmpty())
                .ifPresent(through -> route.username(through.user())
                        .password(through.password())
                        .preemptiveBasicAuthenticationEnabled(true));
        Apache5HttpClient.Builder http =
                Apache5HttpClient.builder().connectionTimeout(CONNECT_TIMEOUT).proxyConfiguration(route.build());
        trusted.ifPresent(managers -> http.tlsTrustManagersProvider(() -> managers));
        return http.build();
    }

    private final class Proxied implements ExecutableHttpRequest {
        private final ExecutableHttpRequest request;
        private final HttpProxy proxy;
        private final String server;

        Proxied(ExecutableHttpRequest request, HttpProxy proxy, String server) {
            this.request = request;
            this.proxy = proxy;
            this.server = server;
        }

        @Override
        public HttpExecuteResponse call() throws IOException {
            HttpExecuteResponse answer;
            try {
                answer = request.call();
            } catch (UnknownHostException | ConnectException | ConnectTimeoutException | NoRouteToHostException e) {
                throw S3Failures.explained(proxy + " cannot be reached: " + e.getMessage(), e);
            }
            SdkHttpResponse head = answer.httpResponse();
            if (head.statusCode() != PROXY_AUTHENTICATION_REQUIRED && (isOfServer(head) || reached.contains(server))) {
                reached.add(server);
                return answer;
            }
            answer.responseBody().ifPresent(AbortableInputStream::abort);
            throw refusal(head);
        }

        @Override
        public void abort() {
            request.abort();
        }

        /** Apache's client returns the refusal of a tunnel like an answer of the server. */
        private boolean isOfServer(SdkHttpResponse head) {
            return head.isSuccessful()
                    || head.anyMatchingHeader(name -> name.matches("(?i)x-amz.*"))
                    || head.firstMatchingHeader("Content-Type")
                            .filter(type -> type.matches("(?i)(application|text)/(xml|json|x-amz).*"))
                            .isPresent();
        }

        private RuntimeException refusal(SdkHttpResponse head) {
            String status = (head.statusCode() + " " + head.statusText().orElse("")).strip();
            if (head.statusCode() == PROXY_AUTHENTICATION_REQUIRED) {
                return S3Failures.explained(
                        proxy + (proxy.user().isEmpty() ? " asks for" : " refuses the") + " credentials (" + status
                                + "); they belong in its URL, as http://user:password@host:3128",
                        null);
            }
            return S3Failures.explained(
                    proxy + " answers " + status + " to the request for " + server
                            + "; let it pass that server, or add the server to no_proxy",
                    head.statusCode() >= 500 || head.statusCode() == 429 ? new IOException(status) : null);
        }
    }
}
