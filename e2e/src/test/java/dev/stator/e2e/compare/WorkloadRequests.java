package dev.stator.e2e.compare;

import dev.stator.e2e.large.DataSet;
import dev.stator.e2e.large.Generator;
import dev.stator.e2e.large.JobFailure;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;

/** Sends the requests of a workload to keys that it chooses uniformly. Each read checks the size of its value. */
record WorkloadRequests(Client client, DataSet data, Workload workload) implements Generator.Requests {
    @Override
    public CompletionStage<?> send(SplittableRandom random) {
        long number = random.nextLong(data.keys());
        if (random.nextDouble() < workload.readShare()) {
            return client.readSize(number).thenAccept(this::requireSize);
        }
        return switch (workload.write()) {
            case OVERWRITE -> client.write(number, data.value(random.nextLong()));
            case TOUCH -> client.expiring().touch(number);
            case REWRITE -> client.expiring().rewrite(number);
            case PATCH -> client.objects().patch(number, random.nextInt(JsonObjects.FIELDS), random.nextLong());
            case UPDATE -> client.objects().update(number, random.nextInt(JsonObjects.FIELDS), random.nextLong());
        };
    }

    private void requireSize(int bytes) {
        if (bytes != data.valueBytes()) {
            throw new JobFailure("a value has " + bytes + " bytes instead of " + data.valueBytes());
        }
    }
}
