package dev.stator.operator.certificate;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * A server certificate that the operator did not create.
 *
 * @param chain the certificate, followed by the intermediate ones
 * @param authorities the authorities in the same Secret; clients trust them
 */
public record GivenCertificate(List<X509Certificate> chain, PrivateKey key, List<X509Certificate> authorities) {
    private static final byte[] PROBE = {1, 2, 3};

    public GivenCertificate {
        chain = List.copyOf(chain);
        authorities = List.copyOf(authorities);
    }

    /**
     * @param key a key of any kind that TLS supports, in any encoding of OpenSSL, not encrypted
     * @throws IllegalArgumentException if one of the texts cannot be read
     */
    public static GivenCertificate ofPem(String chain, String key, String authorities) {
        List<X509Certificate> certificates = Pem.certificates(chain);
        if (certificates.isEmpty()) {
            throw new IllegalArgumentException("there is no certificate in tls.crt");
        }
        return new GivenCertificate(certificates, Pem.anyKey(key), Pem.certificates(authorities));
    }

    public X509Certificate leaf() {
        return chain.get(0);
    }

    public String chainPem() {
        return Pem.of(chain);
    }

    /** Returns the key as PKCS#8, not encrypted. */
    public String keyPem() {
        return Pem.of(key);
    }

    /** Returns whether the key belongs to the certificate. */
    public boolean isPair() {
        String algorithm = switch (key.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default -> key.getAlgorithm(); // for EdDSA, key and signature have the same name
        };
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            signature.update(PROBE);
            byte[] signed = signature.sign();
            signature.initVerify(leaf().getPublicKey());
            signature.update(PROBE);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false; // the key is of another kind
        }
    }

    @Override
    public String toString() {
        return "certificate of " + leaf().getSubjectX500Principal().getName();
    }
}
