package dev.stator.operator.certificate;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/** Decides when a certificate is replaced: as soon as less than a third of its lifetime is left. */
public final class Renewal {
    private static final Duration WARNED_BEFORE_MAX = Duration.ofDays(30);

    private Renewal() {}

    /**
     * Returns how long before its end a certificate should have been renewed: a little later than {@link #isDue}, which
     * is also the default of cert-manager.
     */
    public static Duration warnedBefore(X509Certificate certificate) {
        Duration share = Duration.between(
                        certificate.getNotBefore().toInstant(),
                        certificate.getNotAfter().toInstant())
                .multipliedBy(3)
                .dividedBy(10);
        return share.compareTo(WARNED_BEFORE_MAX) < 0 ? share : WARNED_BEFORE_MAX;
    }

    public static boolean isDue(X509Certificate certificate, Instant now) {
        return now.isAfter(dueAt(certificate));
    }

    public static Instant dueAt(X509Certificate certificate) {
        Instant end = certificate.getNotAfter().toInstant();
        return end.minus(
                Duration.between(certificate.getNotBefore().toInstant(), end).dividedBy(3));
    }
}
