package dev.stator.operator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClusterDomainTest {

    @Test
    void domainIsReadFromTheSearchListOfAPod() {
        assertThat(OperatorMain.clusterDomain("""
            nameserver 10.96.0.10
            search shop.svc.k8s.example.com svc.k8s.example.com k8s.example.com example.com
            options ndots:5
            """)).contains("k8s.example.com");
    }

    @Test
    void machineOutsideOfKubernetesHasNoDomain() {
        assertThat(OperatorMain.clusterDomain("nameserver 127.0.0.53\nsearch example.com svc.\n"))
                .isEmpty();
        assertThat(OperatorMain.clusterDomain("")).isEmpty();
    }
}
