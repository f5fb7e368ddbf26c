package dev.stator.node.sim.mutant;

import static dev.stator.testkit.mutant.Mutant.breaking;

import dev.stator.testkit.mutant.Mutant;
import java.util.List;

/** Flipped bits of messages: FAILURES 15. */
final class WireMutants {
    static final List<Mutant> ALL = List.of(
            breaking("row 15: a damaged frame ends its connection", "frame's checksum not looked at")
                    .foundBy(7)
                    .in(
                            "wire/FrameReader",
                            "if ((int) crc.getValue() != new ByteSource(bytes, end, Frames.CRC_BYTES).int32()) {",
                            "if (crc.getValue() < 0) {"),
            breaking("row 15: each node checks the values that it gets", "replica takes damaged values")
                    .foundBy(7)
                    .in("replica/Replica", "if (!state.isIntact()) {", "if (state == null) {"),
            breaking("row 15: each node checks the values that it gets", "damaged values are answers")
                    .foundBy(137)
                    .in("kernel/Shard", "? state.state().isIntact()", "? state != null"),
            breaking("row 15: each node checks the values that it gets", "damaged write is coordinated")
                    .foundBy(137)
                    .in(
                            "coordinator/Coordinator",
                            "if (!request.write().isIntact()) {",
                            "if (request.write() == null) {"));

    private WireMutants() {}
}
