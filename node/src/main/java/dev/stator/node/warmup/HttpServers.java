package dev.stator.node.warmup;

import dev.stator.node.http.HttpServer;
import dev.stator.node.kernel.Gateway;
import dev.stator.node.port.Telemetry;
import java.net.InetSocketAddress;

/** Opens HTTPS servers with the node's certificate, loops and limits. Blocks until the port is bound; not on a loop. */
public interface HttpServers {
    HttpServer open(InetSocketAddress address, Gateway gateway, Telemetry telemetry) throws InterruptedException;
}
