package dev.stator.e2e.compare;

import dev.stator.e2e.large.DataSet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.cassandra.config.DatabaseDescriptor;
import org.apache.cassandra.db.DecoratedKey;
import org.apache.cassandra.dht.Murmur3Partitioner;
import org.apache.cassandra.io.sstable.CQLSSTableWriter;

/**
 * Writes a data set as one SSTable, which is what a full compaction leaves. It runs in a JVM of its own with the jars
 * of the server, and so on Java 17. Its arguments are a directory, the count of keys and the size of a value.
 */
final class CassandraTable {
    private record Row(DecoratedKey key, long number) {}

    private CassandraTable() {}

    public static void main(String[] words) throws IOException {
        DatabaseDescriptor.toolInitialization(); // without the settings of a node, the format is one that nodes ignore
        DataSet data = new DataSet(Long.parseLong(words[1]), Integer.parseInt(words[2]), 16);
        try (CQLSSTableWriter writer = CQLSSTableWriter.builder()
                .inDirectory(words[0])
                .forTable("CREATE TABLE " + CassandraServers.TABLE + CassandraServers.COLUMNS)
                .using(CassandraServers.INSERT)
                .sorted()
                .build()) {
            List<Row> rows = LongStream.range(0, data.keys())
                    .mapToObj(CassandraTable::row)
                    .sorted(Comparator.comparing(Row::key))
                    .toList();
            for (Row row : rows) {
                writer.rawAddRow(row.key().getKey(), ByteBuffer.wrap(data.value(row.number())));
            }
        }
        System.exit(0); // Cassandra's threads would keep the JVM alive
    }

    private static Row row(long number) {
        ByteBuffer name = ByteBuffer.wrap(DataSet.keyName(number).getBytes(StandardCharsets.UTF_8));
        return new Row(Murmur3Partitioner.instance.decorateKey(name), number);
    }
}
