package dev.stator.operator.certificate;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/** A certificate and its private key. {@link #toString} does not show the key. */
public record Credential(X509Certificate certificate, PrivateKey key) {

    /**
     * Reads the texts of {@link #certificatePem} and {@link #keyPem}.
     *
     * @throws IllegalArgumentException for any other text
     */
    public static Credential ofPem(String certificatePem, String keyPem) {
        return new Credential(Pem.certificate(certificatePem), Pem.key(keyPem));
    }

    /** Returns certificates without their keys, one after the other. */
    public static String pem(List<X509Certificate> certificates) {
        return Pem.of(certificates);
    }

    /**
     * Reads the text of {@link #pem}.
     *
     * @throws IllegalArgumentException for any other text
     */
    public static List<X509Certificate> certificates(String pem) {
        return Pem.certificates(pem);
    }

    /** Reads the first of {@link #certificates}. The JDK caches it, with the result of its last signature check. */
    public static X509Certificate firstCertificate(String pem) {
        return Pem.certificate(pem);
    }

    public String certificatePem() {
        return Pem.of(certificate);
    }

    /** Returns the key as PKCS#8, not encrypted. */
    public String keyPem() {
        return Pem.of(key);
    }

    @Override
    public String toString() {
        return "credential of " + certificate.getSubjectX500Principal().getName();
    }
}
