package dev.stator.ring.plan;

import dev.stator.ring.DiskId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** A random cluster that changes with every step: nodes join and leave, and weights and zones change. */
final class RandomCluster {
    private final Random random;
    private final int zonesMax;
    private final int hostsMax; // per zone; 0 where nodes have no host
    private final int weightMax;
    private final List<WeightedDisk> disks = new ArrayList<>();
    private int named;

    final int factor;
    final int partitions;

    RandomCluster(long seed, int factorMax, int log2PartitionsMax, int moreNodesMax) {
        random = new Random(seed);
        factor = 1 + random.nextInt(factorMax);
        partitions = 1 << random.nextInt(log2PartitionsMax + 1);
        zonesMax = 1 + random.nextInt(2 * factorMax);
        hostsMax = random.nextInt(4);
        weightMax = new int[] {1, 3, 100, 10_000}[random.nextInt(4)];
        int nodes = factor + random.nextInt(moreNodesMax + 1);
        for (int i = 0; i < nodes; i++) {
            disks.add(join());
        }
    }

    private WeightedDisk join() {
        return new WeightedDisk(new DiskId(random.nextInt(3), named++), zone(), weight());
    }

    private String zone() {
        int atMost = random.nextInt(zonesMax);
        String zone = "z" + Math.min(atMost, random.nextInt(zonesMax)); // uneven
        return hostsMax == 0 || random.nextInt(8) == 0 ? zone : zone + "/h" + random.nextInt(hostsMax);
    }

    private int weight() {
        return 1 + random.nextInt(weightMax);
    }

    List<WeightedDisk> disks() {
        return List.copyOf(disks);
    }

    /** Makes one to {@code changesMax} changes. */
    void change(int changesMax) {
        for (int left = 1 + random.nextInt(changesMax); left > 0; left--) {
            int i = random.nextInt(disks.size());
            WeightedDisk disk = disks.get(i);
            switch (random.nextInt(4)) {
                case 0 -> disks.add(join());
                case 1 -> {
                    if (disks.size() > factor) {
                        disks.remove(i);
                    }
                }
                case 2 -> disks.set(i, new WeightedDisk(disk.diskId(), disk.zone(), weight()));
                default -> disks.set(i, new WeightedDisk(disk.diskId(), zone(), disk.weight()));
            }
        }
    }

    /** Makes a table that breaks all rules and contains unknown nodes. */
    List<List<DiskId>> anyTable() {
        List<DiskId> owners = new ArrayList<>();
        disks.forEach(disk -> owners.add(disk.diskId()));
        for (int i = 0; i < factor; i++) {
            owners.add(new DiskId(9, i));
        }
        List<List<DiskId>> table = new ArrayList<>();
        for (int p = 0; p < partitions; p++) {
            Set<DiskId> row = new LinkedHashSet<>();
            while (row.size() < factor) {
                row.add(owners.get(random.nextInt(random.nextInt(owners.size()) + 1))); // some far more than others
                if (random.nextInt(8) == 0) {
                    row.add(owners.get(random.nextInt(owners.size())));
                }
            }
            table.add(row.stream().limit(factor).toList());
        }
        return table;
    }
}
