package dev.stator.operator.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.operator.certificate.CertificateAuthority.Purpose;
import java.io.IOException;
import java.io.StringWriter;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GivenCertificateTest {
    private final Credential server = CertificateAuthority.create("theirs", Instant.now())
            .issue("cart", ServerNames.local("cart"), Purpose.SERVER, Duration.ofDays(9), Instant.now());

    @Test
    void keyInOpensslsOlderEncodingIsTheSameKey() throws IOException {
        String older = traditional(server.key());
        assertThat(older).contains("BEGIN EC PRIVATE KEY");

        GivenCertificate given = GivenCertificate.ofPem(server.certificatePem(), older, "");

        assertThat(given.isPair()).isTrue();
        assertThat(given.keyPem()).contains("BEGIN PRIVATE KEY");
        assertThat(GivenCertificate.ofPem(given.chainPem(), given.keyPem(), "")).isEqualTo(given);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC", "Ed25519"})
    void keyOfAnotherCertificateIsNotAPair(String algorithm) throws NoSuchAlgorithmException, IOException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        if (algorithm.equals("EC")) {
            generator.initialize(256);
        } else if (algorithm.equals("RSA")) {
            generator.initialize(1024); // the search for larger primes can take seconds
        }
        PrivateKey other = generator.generateKeyPair().getPrivate();

        assertThat(GivenCertificate.ofPem(server.certificatePem(), traditional(other), "")
                        .isPair())
                .isFalse();
    }

    @Test
    void invalidKeyIsRefusedWithTheCause() {
        String encrypted = """
                -----BEGIN EC PRIVATE KEY-----
                Proc-Type: 4,ENCRYPTED
                DEK-Info: AES-128-CBC,000102030405060708090A0B0C0D0E0F

                AAAA
                -----END EC PRIVATE KEY-----
                """;

        for (List<String> wrong : List.of(
                List.of(encrypted, "encrypted"),
                List.of("", "no private key"),
                List.of(server.certificatePem(), "no private key"))) {
            assertThatThrownBy(() -> GivenCertificate.ofPem(server.certificatePem(), wrong.get(0), ""))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(wrong.get(1));
        }
        assertThatThrownBy(() -> GivenCertificate.ofPem("", server.keyPem(), ""))
                .hasMessageContaining("no certificate");
    }

    /** Encodes a key as {@code openssl ecparam -genkey} and {@code openssl genrsa -traditional} do. */
    private static String traditional(PrivateKey key) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            if (key instanceof java.security.interfaces.ECPrivateKey curve) {
                ECPrivateKey sec1 = new ECPrivateKey(256, curve.getS(), SECObjectIdentifiers.secp256r1);
                writer.writeObject(new PemObject("EC PRIVATE KEY", sec1.getEncoded()));
            } else {
                writer.writeObject(key);
            }
        }
        return text.toString();
    }
}
