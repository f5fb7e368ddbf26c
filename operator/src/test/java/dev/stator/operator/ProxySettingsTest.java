package dev.stator.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxySettingsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http://proxy.test        | 127.0.0.0/8                   | http://proxy.test:80       | 127.0.0.0/8
            https://proxy.test/      | *.corp.test, 127.0.0.1:6443   | https://proxy.test:443     | .corp.test,127.0.0.1
            http://a:1@proxy.test    | [::1],my_host,::1,127.0.0.1   | http://a:1@proxy.test:80   | ::1,127.0.0.1
            proxy.test:3128          | *                             | proxy.test:3128            | ''
            ''                       | .svc                          |                            | .svc
            """)
    void clientStartsWithTheUsualProxySettings(String proxy, String exempt, String address, String entries) {
        Config config = ProxySettings.normalised(new ConfigBuilder(Config.empty())
                .withMasterUrl("https://127.0.0.1:6443")
                .withHttpsProxy(proxy)
                .withNoProxy(exempt.split(",", -1))
                .build());

        try (HttpClient client =
                HttpClientUtils.getHttpClientFactory().newBuilder(config).build()) {
            assertThat(client.isClosed()).isFalse();
        }

        assertThat(config.getHttpsProxy()).isEqualTo(address);
        assertThat(String.join(",", config.getNoProxy())).isEqualTo(entries);
    }
}
