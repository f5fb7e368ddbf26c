package dev.stator.e2e.compare;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import dev.stator.client.ClientConfig;
import dev.stator.e2e.large.DataSet;
import dev.stator.e2e.large.JobFailure;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Sends prepared statements at QUORUM through Cassandra's driver, which asks a replica of the key. The driver gets one
 * thread for its connections and the same timeout as Stator's client. Only {@code e2e/compare} compiles this class.
 */
final class CassandraClient implements Client {
    private static final Duration SCHEMA_TIMEOUT = Duration.ofMinutes(2);

    private final CqlSession session;
    private final PreparedStatement read;
    private final PreparedStatement write;

    CassandraClient(List<InetSocketAddress> nodes) {
        session = CqlSession.builder()
                .addContactPoints(nodes)
                .withLocalDatacenter("datacenter1")
                .withConfigLoader(DriverConfigLoader.programmaticBuilder()
                        .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "QUORUM")
                        .withInt(DefaultDriverOption.NETTY_IO_SIZE, 1)
                        .withBoolean(DefaultDriverOption.NETTY_DAEMON, true)
                        .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
                        .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0)
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, ClientConfig.TIMEOUT_MAX)
                        .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, SCHEMA_TIMEOUT)
                        .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, SCHEMA_TIMEOUT)
                        .withDuration(DefaultDriverOption.CONTROL_CONNECTION_AGREEMENT_TIMEOUT, SCHEMA_TIMEOUT)
                        .withDuration(DefaultDriverOption.METADATA_SCHEMA_REQUEST_TIMEOUT, SCHEMA_TIMEOUT)
                        .build())
                .build();
        define("CREATE KEYSPACE IF NOT EXISTS compare"
                + " WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 3}");
        define("CREATE TABLE IF NOT EXISTS " + CassandraServers.TABLE + CassandraServers.COLUMNS + " WITH ID = "
                + CassandraServers.TABLE_ID);
        read = session.prepare("SELECT value FROM " + CassandraServers.TABLE + " WHERE key = ?");
        write = session.prepare(CassandraServers.INSERT);
    }

    @Override
    public CompletionStage<Integer> readSize(long number) {
        return session.executeAsync(read.bind(DataSet.keyName(number))).thenApply(result -> {
            Row row = result.one();
            if (row == null) {
                throw new JobFailure("a loaded key was not found");
            }
            return row.getBytesUnsafe(0).remaining();
        });
    }

    @Override
    public CompletionStage<?> write(long number, byte[] value) {
        return session.executeAsync(write.bind(DataSet.keyName(number), ByteBuffer.wrap(value)));
    }

    @Override
    public void close() {
        session.close();
    }

    private void define(String statement) {
        session.execute(SimpleStatement.newInstance(statement).setTimeout(SCHEMA_TIMEOUT));
    }
}
