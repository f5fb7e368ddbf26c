package dev.stator.operator.plan.status;

import dev.stator.operator.plan.model.CertificateEnds;
import dev.stator.operator.plan.model.ConditionValue;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Reason;
import dev.stator.ring.text.CountText;
import java.time.Duration;
import java.time.Instant;

/**
 * Judges a store's certificates. They are renewed a little earlier than the warning begins, so the warning means
 * that something keeps the operator from renewing them.
 */
final class CertificateCheck {

    private CertificateCheck() {}

    /** Says yes if clients and nodes accept the certificates now. */
    static ConditionValue of(CertificateEnds ends, Instant now) {
        if (ends.users().isEmpty()) {
            return ConditionValue.no(Reason.NoCertificate, "there is no server certificate yet");
        }
        Instant users = ends.users().get();
        if (ends.trouble().isPresent()) {
            Hold trouble = ends.trouble().get();
            return ConditionValue.no(
                    trouble.reason(),
                    trouble.message() + "; port 8443 keeps its current certificate, valid until " + users);
        }
        boolean isOfNodes = ends.nodes().filter(users::isAfter).isPresent();
        Instant first = isOfNodes ? ends.nodes().orElseThrow() : users;
        String which = isOfNodes ? "the internode certificate" : "the server certificate";
        if (!first.isAfter(now)) {
            return ConditionValue.no(Reason.CertificateExpired, which + " expired at " + first);
        }
        Duration left = Duration.between(now, first);
        if (left.compareTo(ends.warnedBefore()) < 0) {
            return ConditionValue.yes(
                    Reason.CertificateExpiresSoon,
                    which + " expires in " + CountText.of(left.toDays(), "day") + ", at " + first
                            + (isOfNodes || ends.secret().isEmpty()
                                    ? ", and could not be renewed: see the operator's log"
                                    : ": renew the one in Secret "
                                            + ends.secret().get()));
        }
        if (ends.openAddress().isPresent()) {
            return ConditionValue.yes(
                    Reason.OpenToTheInternet,
                    "port 8443 has no authentication, and the whole internet may reach it at "
                            + ends.openAddress().get()
                            + ": list the allowed networks in "
                            + "spec.service.loadBalancerSourceRanges, or use an internal load balancer");
        }
        return ConditionValue.yes(Reason.CertificateValid, "the server certificate is valid until " + users);
    }
}
