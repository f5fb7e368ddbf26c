package dev.stator.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Arc;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.DiskState;
import dev.stator.node.message.Fence;
import dev.stator.node.message.Generation;
import dev.stator.node.message.Gossip;
import dev.stator.node.message.KeysRequest;
import dev.stator.node.message.LinkDetails;
import dev.stator.node.message.LinkProfile;
import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Operation;
import dev.stator.node.message.PageRequest;
import dev.stator.node.message.Profile;
import dev.stator.node.message.PurgeStep;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.message.RingMessage;
import dev.stator.node.message.RingVersion;
import dev.stator.node.message.SessionGenerations;
import dev.stator.node.message.Sweep;
import dev.stator.node.message.SyncedGroups;
import dev.stator.node.message.TableDigest;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.Dot;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.FieldRole;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.Renewal;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Spelled;
import dev.stator.node.version.StoredType;
import dev.stator.node.version.Version;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Key;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The values of the recorded frames, by name. The fields of a value differ, so that two cannot change places unnoticed.
 * A field that a release adds has here the value that its absence means, and gets a further sample.
 */
final class FrameSamples {
    static final LinkProfile PROFILE = new LinkProfile(256, true, 301, false, false, 1_800_000_000_001L);

    private static final RequestId ID = new RequestId(0x0102030405060708L);
    private static final Fence FENCE = new Fence(302, 303);
    private static final Key KEY = Key.of("cart/ä");
    private static final Key OTHER_KEY = Key.of("dish");
    private static final LeafSum SUM = new LeafSum(-304, 305);
    private static final List<MerkleRequest.KeySum> SUMS = List.of(new MerkleRequest.KeySum(KEY, SUM));
    private static final Endpoint ENDPOINT = new Endpoint("localhost", 8443, 7000);
    private static final Generation GENERATION = new Generation(306, -307);
    private static final SessionGenerations GENERATIONS = new SessionGenerations(GENERATION, new Generation(308, 309));
    private static final byte[] BYTES = {0, -1, 'v'};
    private static final KeyState STATE = state();
    private static final List<Reply.KeyRecord> RECORDS = List.of(new Reply.KeyRecord(KEY, STATE));

    record Ping(SessionGenerations generations) {}

    record Pong(SessionGenerations generations) {}

    private final Map<String, Object> samples = new TreeMap<>();

    private FrameSamples() {}

    static Map<String, Object> all() {
        FrameSamples all = new FrameSamples();
        all.handshake();
        all.replicas();
        all.forwards();
        all.partitions();
        all.rings();
        all.gossip();
        all.links();
        return all.samples;
    }

    private void handshake() {
        add(new Hello(Hello.PROTOCOL, "cluster", diskId(1), diskId(2), -400, 401, ENDPOINT, GENERATIONS));
        add(new Welcome(diskId(2), -400, GENERATIONS, 1, 60_000, Integer.MAX_VALUE));
        add("SERVING", new Welcome(diskId(2), -400, GENERATIONS, 1, 60_000, 402));
        addEach(
                Refusal.Reason.values(),
                reason -> new Refusal(reason, "why", reason == Refusal.Reason.LIFE ? GENERATION : Generation.UNKNOWN));
        add(new Ping(GENERATIONS));
        add(new Pong(GENERATIONS));
    }

    private void replicas() {
        add(new Request.Read(ID, FENCE, KEY, 400, -401));
        add(new Request.Ask(ID, FENCE, KEY, 400));
        add(new Request.ReadHint(ID, FENCE, KEY, 400, true));
        add(new Request.Write(ID, FENCE, KEY, 400, STATE, true));
        add("object", new Request.Write(ID, FENCE, KEY, 400, object(), true));
        add(new Request.Hint(ID, FENCE, KEY, 400, STATE));
        add(new Reply.State(ID, STATE.withoutBytes()));
        add(new Reply.Same(ID));
        add(new Reply.Kept(ID));
        add(new Reply.NeedWhole(ID));
        addEach(Reply.Reason.values(), reason -> new Reply.Refused(ID, reason, 400));
    }

    private void forwards() {
        CausalContext context = CausalContext.of(STATE);
        Condition match = new Condition(Condition.Test.MATCH, List.of("\"x\"", "\"y\""));
        Condition absent = new Condition(Condition.Test.NONE_MATCH, List.of());
        ClientWrite put = Spelled.write(KEY, "text/plain", BYTES, "id", Optional.of(context), match);
        ClientWrite create = Spelled.write(KEY, "", BYTES, "id", Optional.empty(), absent);
        ClientWrite delete = ClientWrite.delete(KEY, "id", Optional.empty(), Condition.NONE);
        add("put", new Request.Forward(ID, 400, 402, 401, true, false, false, put.takenInAt(403)));
        add("create", new Request.Forward(ID, 400, 402, 401, false, true, false, create));
        add("delete", new Request.Forward(ID, 400, 402, 401, false, false, true, delete));
        add("waited", new Request.Forward(ID, 400, 402, 401, false, false, false, delete, 403));
        ClientWrite patch = Spelled.write(KEY, Spelled.MERGE_PATCH, BYTES, "id", Optional.empty(), Condition.NONE);
        add("patch", new Request.Forward(ID, 400, 402, 401, false, false, false, patch));
        ClientWrite whole = Spelled.write(KEY, Spelled.WHOLE_OBJECT, BYTES, "id", Optional.of(context), match);
        add("whole", new Request.Forward(ID, 400, 402, 401, false, false, false, whole));
        add("renewing", forward(new Operation.MergePatch(true), BYTES));
        add("touch", forward(new Operation.Touch(), new byte[0]));
        add(
                "renewed",
                new Reply.Outcome(ID, new WriteOutcome.Written(context, new WriteIdentity(-400), 4, 2, 1, 3, 401)));
        add("renewed", new Reply.State(ID, Renewal.of(STATE, 0, 400_000)));
        add(new Request.Confirm(ID, 400, KEY, 401, new RequestId(402)));
        add(new Reply.NotMe(ID, Reply.Reason.NOT_OWNER, 400));
        for (WriteOutcome outcome : List.of(
                new WriteOutcome.Written(context, new WriteIdentity(-400), 4, 2, 1, 3),
                new WriteOutcome.NothingToDelete(2),
                new WriteOutcome.NothingToRenew(),
                new WriteOutcome.ConditionFailed(),
                new WriteOutcome.TooManySiblings(400, 401),
                new WriteOutcome.PlainValue(),
                new WriteOutcome.NoPatches(),
                new WriteOutcome.ObjectTooLarge(400, 401, 402),
                new WriteOutcome.Indeterminate(1, 2))) {
            add(outcome.getClass().getSimpleName(), new Reply.Outcome(ID, outcome));
        }
        addEach(WriteOutcome.Why.values(), why -> new Reply.Outcome(ID, new WriteOutcome.Rejected(why, 1, 2)));
    }

    private void partitions() {
        add(new MerkleRequest.CompareLeaves(ID, FENCE, 400, SUM));
        add(new MerkleRequest.CompareKeys(ID, FENCE, 400, 41, Optional.empty(), Optional.of(OTHER_KEY), SUMS, true));
        add(
                "arc",
                new MerkleRequest.CompareKeys(
                        ID, FENCE, 400, 41, Optional.of(Arc.of(402, 512)), Optional.of(OTHER_KEY), SUMS, true));
        add(new MerkleRequest.CompareParts(ID, FENCE, 400, Arc.of(401, 512), true));
        add(new MerkleRequest.ComparePast(ID, FENCE, 400, KEY, SUM, STATE.known(), true));
        add(new MerkleRequest.CompareTombstones(ID, FENCE, 400, 0, PurgeStep.COMPARE, SUMS));
        addEach(PurgeStep.values(), step -> new MerkleRequest.CompareTombstones(ID, FENCE, 400, -401, step, SUMS));
        add(new PageRequest(ID, FENCE, 400, Optional.empty()));
        add("digests", new PageRequest(ID, FENCE, 400, Optional.of(KEY), List.of(401L, -402L)));
        add(new Request.WriteRun(ID, FENCE, 400, RECORDS.subList(0, 1)));
        add(new KeysRequest(ID, FENCE, 400, 401, Optional.of(KEY), Optional.of(OTHER_KEY), 402, true));
        add("hints", new KeysRequest(ID, FENCE, 400, 1, Optional.of(KEY), Optional.empty(), 402, true).forHints());
        add(
                "since",
                new KeysRequest(ID, FENCE, 400, 1, Optional.of(KEY), Optional.empty(), 402, true).withValuesSince(403));
        add(new Reply.Leaves(ID, Map.of(41, SUM)));
        add(new Reply.Differences(ID, List.of(KEY), Optional.of(OTHER_KEY)));
        add(new Reply.Objections(ID, 400, List.of(KEY, OTHER_KEY)));
        add(new Reply.Page(ID, RECORDS, true));
        add(new Reply.Keys(ID, RECORDS, Optional.of(OTHER_KEY)));
    }

    private void rings() {
        List<Member> members = List.of(
                new Member(diskId(1), "n1", "a", 200, Member.State.ACTIVE, ENDPOINT),
                new Member(diskId(2), "n2", "b", 201, Member.State.ACTIVE, new Endpoint("localhost", 8444, 7001)));
        List<Placement> placements = Collections.nCopies(16, Placement.stable(7, List.of(diskId(2), diskId(1))));
        add(new RingMessage.Announce(400, -401));
        add(new RingMessage.Pull(400));
        add(new RingMessage.Push(
                new RingState("cluster", new RingEpoch(400), 2, members, placements, Set.of(diskId(3)))));
    }

    private void gossip() {
        MemberRecord sender = member(1, MemberRecord.State.ALIVE, DiskState.OK);
        List<MemberRecord> news = List.of(member(2, MemberRecord.State.SUSPECT, DiskState.OK));
        add(new Gossip.PingRequest(400, diskId(4), sender, news));
        add(new Gossip.Ack(400, sender, news, -401));
        add(new Gossip.Nack(400, sender, news));
        add(new Gossip.Digest(400, sender, TableDigest.of(news)));
        add(new Gossip.Differences(400, sender, List.of(0, 7, 255), true, news));
        addEach(DiskState.values(), disk -> new Gossip.Ping(400, member(1, MemberRecord.State.ALIVE, disk), news));
        addEach(
                MemberRecord.State.values(),
                state -> new Gossip.News(400, sender, List.of(member(2, state, DiskState.OK))));
    }

    private void links() {
        add(new LinkRequest.Hello());
        add(new LinkRequest.States(RECORDS));
        add("backlog", new LinkRequest.States(RECORDS, true));
        add(new LinkRequest.Leaves(400));
        add(new LinkRequest.Parts(400, Arc.of(401, 512)));
        addEach(PurgeStep.values(), step -> new LinkRequest.Tombstones(400, -401, step, SUMS));
        add(new LinkReply.Welcome(
                new LinkProfile(512, false, 400, true, false, 1_800_000_000_002L), LinkDetails.UNKNOWN));
        add(
                "LEVEL_1",
                new LinkReply.Welcome(
                        PROFILE,
                        new LinkDetails(1, 4096, 200, List.of(new LinkDetails.Named("us", "two", true)), List.of())));
        add(new LinkRequest.Chunk(KEY, -402, 403, 200, new byte[] {1, 2, 3}));
        add(new LinkReply.Received(203));
        add("PAUSED", LinkReply.Refused.PAUSED);
        addEach(LinkReply.Outcome.values(), outcome -> new LinkReply.Outcomes(List.of(outcome)));
        add(new LinkReply.Sums(Map.of(41, SUM)));
        add(new LinkReply.Objections(List.of(KEY, OTHER_KEY)));
        add(new LinkReply.Refused("why"));
        add(new LinkReply.Failed("why"));
    }

    private <E extends Enum<E>> void addEach(E[] constants, Function<E, Object> sample) {
        for (E constant : constants) {
            add(constant.name(), sample.apply(constant));
        }
    }

    private void add(Object sample) {
        add("", sample);
    }

    private void add(String variant, Object sample) {
        String type = sample.getClass()
                .getName()
                .replaceFirst(".*\\.(FrameSamples\\$)?", "")
                .replace('$', '.');
        String name = variant.isEmpty() ? type : type + "/" + variant;
        assertThat(samples.put(name, sample)).as("another sample named " + name).isNull();
    }

    /** A value with a lifetime beside a tombstone, which has replaced another value. */
    private static KeyState state() {
        String expiring = Spelled.withTtl("text/plain", 60_000);
        long hash = WriteIdentity.hash(BYTES);
        KeyState.Put first = KeyState.EMPTY.put(
                CausalContext.EMPTY, Spelled.value(new WriteIdentity(-310), 311, "", hash, BYTES), new Actor(312, 313));
        return first.state()
                .put(
                        CausalContext.EMPTY,
                        Spelled.value(new WriteIdentity(314), 315, expiring, hash, BYTES),
                        new Actor(312, 313))
                .state()
                .put(first.ack(), Sibling.tombstone(new WriteIdentity(316), 317), new Actor(318, 319))
                .state();
    }

    private static Request.Forward forward(Operation operation, byte[] bytes) {
        ClientWrite write = ClientWrite.of(KEY, operation, 60_000, bytes, "id", Optional.empty(), Condition.NONE);
        return new Request.Forward(ID, 400, 402, 401, false, false, false, write);
    }

    /** A version of each {@link FieldRole}. */
    private static KeyState object() {
        WriteIdentity patch = new WriteIdentity(-331);
        WriteIdentity earlier = new WriteIdentity(332);
        byte[] none = {};
        long hash = WriteIdentity.hash(none);
        String field = Spelled.withTtl("stator/field;name=\"tea\"", 60_000);
        DottedSet known = DottedSet.EMPTY;
        List<Version> live = new ArrayList<>();
        for (Sibling sibling : List.of(
                Spelled.value(patch, 333, Spelled.MERGE_PATCH, hash, none),
                Spelled.value(patch, 333, field, WriteIdentity.hash(BYTES), BYTES),
                new Sibling(
                        Sibling.Kind.TOMBSTONE,
                        earlier,
                        334,
                        StoredType.parse("stator/replaced;name=\"tea\""),
                        hash,
                        0,
                        none),
                new Sibling(
                        Sibling.Kind.TOMBSTONE,
                        earlier,
                        334,
                        StoredType.parse("stator/removed;name=\"jam\""),
                        hash,
                        0,
                        none))) {
            Dot dot = new Dot(new Actor(335, 336), live.size() + 1);
            known = known.with(dot);
            live.add(new Version(dot, sibling));
        }
        return new KeyState(known, live, List.of());
    }

    private static MemberRecord member(int number, MemberRecord.State state, DiskState disk) {
        return new MemberRecord(
                diskId(number),
                GENERATION,
                320,
                state,
                state == MemberRecord.State.SUSPECT ? List.of(diskId(3)) : List.of(),
                new Profile(ENDPOINT, disk),
                new RingVersion(321, -322),
                new Sweep(324, 323),
                new SyncedGroups(new Generation(325, 326), 327, 328, 329));
    }

    private static DiskId diskId(int number) {
        return new DiskId(330, number);
    }
}
