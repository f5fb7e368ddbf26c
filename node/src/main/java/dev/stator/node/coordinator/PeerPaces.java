package dev.stator.node.coordinator;

import dev.stator.node.port.Calls;
import dev.stator.node.port.Clock;
import dev.stator.ring.DiskId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds peers that are slow though alive (a dying disk, a bad port), by how long they take to answer and how often they
 * do not, compared with the other peers. A peer is
 *
 * <ol>
 *   <li>slow if its moving average is over 20 ms and over five times the median of the others', or if half of its
 *       requests fail, or stay unanswered for as long, while the other peers answer;
 *   <li>no longer slow if it has been slow for at least its probation and is now under 10 ms, or under twice that
 *       median, and answers. A peer that was asked nothing for as long is also given another chance, since it could
 *       never prove itself otherwise. Probation begins at 10 s and doubles each time, so that a peer that only seems
 *       well does not return every few seconds.
 * </ol>
 *
 * Reads and writes are judged apart, since a write waits for a disk.
 */
public final class PeerPaces {
    private static final int SAMPLES_MIN = 16;
    private static final double WEIGHT = 1.0 / 16;
    private static final double SLOW_NANOS_MIN = 20e6;
    private static final double WELL_NANOS = 10e6;
    private static final double SLOW_RATIO = 5;
    private static final double WELL_RATIO = 2;
    private static final double SILENT_SHARE = 0.5;
    private static final double WELL_SILENT_SHARE = 0.1;
    private static final long PROBATION_MILLIS_MIN = 10_000;
    private static final long PROBATION_MILLIS_MAX = 300_000;

    private static final class PeerPace {
        double nanos;
        double silentShare;
        int samples;
        Clock.@Nullable Ticks askedLast;

        void answered(long took) {
            nanos += (took - nanos) * (nanos == 0 ? 1 : WEIGHT);
            count(0);
        }

        void unanswered() {
            count(1);
        }

        private void count(int silent) {
            silentShare += (silent - silentShare) * WEIGHT;
            samples = Math.min(SAMPLES_MIN, samples + 1);
        }

        boolean isKnown() {
            return samples >= SAMPLES_MIN;
        }
    }

    private static final class Pace {
        final PeerPace[] tracks = {new PeerPace(), new PeerPace()};
        Clock.@Nullable Ticks slowSince;
        long probationMillis = PROBATION_MILLIS_MIN;

        void begin() {
            tracks[0] = new PeerPace();
            tracks[1] = new PeerPace();
        }
    }

    private final Map<DiskId, Pace> paces = new TreeMap<>();

    /**
     * A request to a peer has ended.
     *
     * @param ending if the caller no longer waited, the request took at least {@code nanos}
     * @return whether the peer has just become slow
     */
    public boolean add(DiskId peer, Calls.Ask ask, long nanos, Calls.Ending ending, Clock.Ticks now) {
        Pace pace = paces.computeIfAbsent(peer, unknown -> new Pace());
        PeerPace track = track(pace, ask);
        track.askedLast = now;
        if (ending == Calls.Ending.ANSWERED) {
            track.answered(nanos);
        } else if (ending == Calls.Ending.FAILED || nanos > SLOW_NANOS_MIN && nanos > slowNanos(reference(peer, ask))) {
            track.unanswered(); // a caller who gave up earlier says nothing of the peer
        }
        if (pace.slowSince != null || !isSlow(peer, ask, track)) {
            return false;
        }
        pace.slowSince = now;
        return true;
    }

    /** The peers that are no longer slow, ascending. Called about once a second. */
    public List<DiskId> recovered(Clock.Ticks now) {
        List<DiskId> recovered = new ArrayList<>();
        paces.forEach((peer, pace) -> {
            if (pace.slowSince != null
                    && pace.slowSince.millisUntil(now) >= pace.probationMillis
                    && isWell(peer, pace, now)) {
                pace.slowSince = null;
                pace.probationMillis = Math.min(PROBATION_MILLIS_MAX, 2 * pace.probationMillis);
                pace.begin();
                recovered.add(peer);
            }
        });
        return recovered;
    }

    public boolean isSlow(DiskId peer) {
        Pace pace = paces.get(peer);
        return pace != null && pace.slowSince != null;
    }

    private static boolean isUnasked(PeerPace track, Clock.Ticks now) {
        return track.askedLast == null || track.askedLast.millisUntil(now) >= PROBATION_MILLIS_MIN;
    }

    private boolean isSlow(DiskId peer, Calls.Ask ask, PeerPace track) {
        boolean mayBe = track.isKnown() && (track.nanos > SLOW_NANOS_MIN || track.silentShare > SILENT_SHARE);
        PeerPace reference =
                mayBe ? reference(peer, ask) : null; // compares all peers, so it is not done for each answer
        return reference != null
                && (track.nanos > slowNanos(reference)
                        || track.silentShare > SILENT_SHARE && reference.silentShare < WELL_SILENT_SHARE);
    }

    /** The time from which an answer is slow, compared with this peer; endless without one. */
    private static double slowNanos(@Nullable PeerPace reference) {
        return reference == null ? Double.MAX_VALUE : Math.max(SLOW_NANOS_MIN, SLOW_RATIO * reference.nanos);
    }

    /**
     * Judges only the kinds of requests that the peer still gets: slow peers are asked last, and for reads often never.
     */
    private boolean isWell(DiskId peer, Pace pace, Clock.Ticks now) {
        return Arrays.stream(Calls.Ask.values()).allMatch(ask -> {
            PeerPace track = track(pace, ask);
            if (isUnasked(track, now)) {
                return true;
            }
            PeerPace reference = reference(peer, ask);
            double limit = Math.max(WELL_NANOS, reference == null ? 0 : WELL_RATIO * reference.nanos);
            return track.nanos < limit && track.silentShare < WELL_SILENT_SHARE;
        });
    }

    /** The median of the other peers, and of two the faster one; null if no other peer is known. */
    private @Nullable PeerPace reference(DiskId peer, Calls.Ask ask) {
        List<PeerPace> others = new ArrayList<>();
        paces.forEach((other, pace) -> {
            if (!other.equals(peer) && track(pace, ask).isKnown()) {
                others.add(track(pace, ask));
            }
        });
        others.sort((a, b) -> Double.compare(a.nanos, b.nanos));
        return others.isEmpty() ? null : others.get((others.size() - 1) / 2);
    }

    private static PeerPace track(Pace pace, Calls.Ask ask) {
        return pace.tracks[ask == Calls.Ask.READ ? 0 : 1];
    }

    public void retain(Set<DiskId> members) {
        paces.keySet().retainAll(members);
    }
}
