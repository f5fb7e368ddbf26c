package dev.stator.node.linkwire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.kernel.LinkInbox;
import dev.stator.node.message.LinkDetails;
import dev.stator.node.message.LinkProfile;
import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.PurgeStep;
import dev.stator.node.message.Reply;
import dev.stator.node.tls.PemFiles;
import dev.stator.node.tls.TestAuthority;
import dev.stator.node.tls.TlsContexts;
import dev.stator.node.version.LeafSum;
import dev.stator.node.wire.FrameWriter;
import dev.stator.node.wire.Frames;
import dev.stator.node.wire.RandomMessages;
import dev.stator.node.wire.Transport;
import dev.stator.ring.Key;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connections between linked stores, on real sockets. */
class LinkPortTest {
    private static final LinkProfile PROFILE = new LinkProfile(16, true, 7, true, false, 1_234);
    private static final LinkDetails DETAILS = new LinkDetails(
            LinkDetails.LEVEL, 1 << 20, 100, List.of(new LinkDetails.Named("eu", "one", true)), List.of("one"));
    private static final Key KEY = Key.of("cart");

    @TempDir
    private Path directory;

    private final List<LinkPort> ports = new ArrayList<>();

    /** One node. The authorities of all stores have one name, as those of stores from one manifest do. */
    private final class End {
        final List<List<Object>> served = new CopyOnWriteArrayList<>();
        final TlsContexts tls;
        final LinkPort port;
        final LinkTarget target;
        volatile LinkReply reply = new LinkReply.Welcome(PROFILE, DETAILS);

        End(String clusterId) throws Exception {
            this(clusterId, clusterId);
        }

        End(String clusterId, String claimedId) throws Exception {
            PemFiles files = new TestAuthority("cart")
                    .issue(Files.createTempDirectory(directory, clusterId), "stator://" + claimedId + "/node/a");
            tls = new TlsContexts(Optional.empty(), files);
            port = new LinkPort(Transport.best(), tls::linkServer, tls::linkClient);
            ports.add(port);
            LinkInbox inbox = (from, profile, request, then) -> {
                served.add(List.of(from, profile, request));
                then.accept(reply);
            };
            InetSocketAddress bound =
                    (InetSocketAddress) port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), inbox)
                            .sync()
                            .channel()
                            .localAddress();
            var pem = new ByteArrayInputStream(
                    Files.readAllBytes(files.authority().orElseThrow()));
            var authority =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem);
            target = new LinkTarget(clusterId, List.of(bound), List.of(authority));
        }

        void names(LinkTarget... others) {
            tls.trustForLinks(Stream.of(others)
                    .flatMap(other -> other.authorities().stream())
                    .toList());
            port.targetsChanged(List.of(others));
        }

        /** Tries again as a link does, since a connection may end before its reason is read. */
        LinkReply ask(String clusterId, LinkRequest request) throws Exception {
            LinkReply answer = new LinkReply.Failed("not asked");
            for (int attempt = 0; attempt < 20 && answer instanceof LinkReply.Failed; attempt++) {
                CompletableFuture<LinkReply> next = new CompletableFuture<>();
                port.ask(clusterId, PROFILE, request, next::complete);
                answer = next.completeOnTimeout(answer, 10, TimeUnit.SECONDS).get();
                if (answer instanceof LinkReply.Failed || answer instanceof LinkReply.Refused) {
                    port.reconnect(clusterId);
                }
            }
            return answer;
        }
    }

    @AfterEach
    void close() {
        ports.forEach(LinkPort::close);
    }

    @Test
    void allRequestsAndRepliesArriveAsTheyWereSent() throws Exception {
        End eu = new End("eu");
        End us = new End("us");
        eu.names(new End("ap").target, us.target);
        us.names(new End("ap").target, eu.target);
        LeafSum sum = new LeafSum(1, -2);
        Map<LinkRequest, LinkReply> all = Map.of(
                new LinkRequest.Hello(), new LinkReply.Welcome(PROFILE, DETAILS),
                new LinkRequest.States(List.of(new Reply.KeyRecord(KEY, new RandomMessages(1).state()))),
                        new LinkReply.Outcomes(List.of(LinkReply.Outcome.values())),
                new LinkRequest.Leaves(3), new LinkReply.Sums(Map.of(127, sum)),
                new LinkRequest.Leaves(4), new LinkReply.Refused("no"),
                new LinkRequest.Leaves(5), new LinkReply.Failed("not now"),
                new LinkRequest.Tombstones(2, -9, PurgeStep.NOTE, List.of(new MerkleRequest.KeySum(KEY, sum))),
                        new LinkReply.Objections(List.of(KEY)));

        for (var pair : all.entrySet()) {
            us.reply = pair.getValue();

            assertThat(eu.ask("us", pair.getKey())).isEqualTo(pair.getValue());
            assertThat(us.served).contains(List.of("eu", PROFILE, pair.getKey()));
        }
        assertThat(eu.port.sentBytes("us")).isPositive();
    }

    @Test
    void requestGoesOnlyToANodeWhoseWelcomeHasItsLevel() throws Exception {
        End eu = new End("eu");
        End us = new End("us");
        eu.names(us.target);
        us.names(eu.target);
        LinkRequest chunk = new LinkRequest.Chunk(KEY, 7, 10, 2, new byte[] {1, 2, 3});

        us.reply = new LinkReply.Welcome(PROFILE, LinkDetails.UNKNOWN);
        assertThat(eu.ask("us", new LinkRequest.Hello())).isEqualTo(us.reply);
        assertThat(eu.ask("us", chunk).toString()).contains("level 1 of the link protocol");
        assertThat(us.served).allMatch(served -> served.get(2) instanceof LinkRequest.Hello);

        us.reply = new LinkReply.Welcome(PROFILE, DETAILS);
        assertThat(eu.ask("us", new LinkRequest.Hello())).isEqualTo(us.reply);
        us.reply = new LinkReply.Received(5);
        assertThat(eu.ask("us", chunk)).isEqualTo(us.reply);
        assertThat(us.served.getLast().get(2)).usingRecursiveComparison().isEqualTo(chunk);
    }

    @Test
    void storeThatIsNotNamedLearnsWhyItIsRefused() throws Exception {
        End eu = new End("eu");
        End us = new End("us");
        eu.names(us.target);

        assertThat(eu.ask("us", new LinkRequest.Hello()))
                .isInstanceOf(LinkReply.Refused.class)
                .asString()
                .contains("does not name this store");
        assertThat(us.served).isEmpty();
    }

    @Test
    void connectionEndsWhenItsStoreGetsAnotherAuthority() throws Exception {
        End eu = new End("eu");
        End us = new End("us");
        eu.names(us.target);
        us.names(eu.target);
        assertThat(eu.ask("us", new LinkRequest.Hello())).isInstanceOf(LinkReply.Welcome.class);

        us.names(new End("eu").target);

        assertThat(eu.ask("us", new LinkRequest.Hello())).isInstanceOf(LinkReply.Refused.class);
    }

    @Test
    void oldSecretIsNamedAsTheReason() throws Exception {
        End eu = new End("eu");
        End us = new End("us");
        eu.names(new LinkTarget("us", us.target.addresses(), new End("us").target.authorities()));
        us.names(eu.target);

        assertThat(eu.ask("us", new LinkRequest.Hello()))
                .isInstanceOf(LinkReply.Refused.class)
                .asString()
                .contains("copy it again");
    }

    @Test
    void authorityOfOneStoreCannotVouchForAnother() throws Exception {
        End eu = new End("eu");
        End ap = new End("ap", "us");
        eu.names(new End("us").target, ap.target);
        ap.names(eu.target);

        ap.ask("eu", new LinkRequest.Hello());

        assertThat(eu.served).containsOnly(List.of("", PROFILE, new LinkRequest.Hello()));
    }

    @Test
    void requestsThatAProxyHasHeldAreDropped() {
        List<LinkRequest> served = new ArrayList<>();
        EmbeddedChannel channel =
                new EmbeddedChannel(new InboundLink(List::of, (from, profile, request, then) -> served.add(request)));
        FrameWriter writer = new FrameWriter();
        EmbeddedChannel proxy = new EmbeddedChannel();
        writer.begin(Frames.PING, 100_000);
        writer.writeTo(proxy);

        for (int stamp : new int[] {90_000, 200_000}) {
            LinkCodec.write(
                    new LinkRequest.Leaves(stamp),
                    type -> LinkCodec.writeProfile(
                            PROFILE, writer.begin(type, stamp).varint(1)));
            writer.writeTo(proxy);
        }
        channel.writeInbound(proxy.outboundMessages().toArray());

        assertThat(served).containsExactly(new LinkRequest.Leaves(200_000));
        assertThat(channel.finishAndReleaseAll()).isFalse();
    }
}
