import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.client.*;
import dev.stator.ring.Key;
import java.io.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.Consumer;

/**
 * A shopping cart. It maps line ids to items, and a removed line has the item "". See docs/APPLICATIONS.md.
 *
 * <p>{@code KEY add ITEM} and {@code KEY remove ITEM} change the cart and print its items. {@code KEY shop SECONDS}
 * lets four shoppers change one cart concurrently, and checks the result.
 */
public record Cart(BlockingClient store, Key key) {
    private static final ObjectMapper JSON = new ObjectMapper();

    public static void main(String[] arguments) throws Exception {
        if (arguments.length != 3 || !List.of("add", "remove", "shop").contains(arguments[1])) {
            throw new IllegalArgumentException("usage: Cart.java KEY add ITEM | KEY remove ITEM | KEY shop SECONDS");
        }
        Address node = Address.parse(System.getenv("STORE_URL"));
        String authority = Files.readString(Path.of(System.getenv("STORE_CA")));
        try (StatorClient client = StatorClient.open(ClientConfig.of(List.of(node), authority))) {
            Cart cart = new Cart(client.blocking(), Key.of(arguments[0]));
            switch (arguments[1]) {
                case "add" -> cart.add(arguments[2]);
                case "remove" -> cart.remove(arguments[2]);
                default -> {
                    cart.shop(Integer.parseInt(arguments[2]));
                    return;
                }
            }
            System.out.println(String.join(", ", cart.items()));
        }
    }

    void add(String item) throws InterruptedException {
        String line = UUID.randomUUID().toString(); // A repeated update has the same id, and so adds no second line.
        update(lines -> lines.putIfAbsent(line, item));
    }

    void remove(String item) throws InterruptedException {
        Map<String, String> seen = read(); // A repeated update must not remove a line that was added meanwhile.
        seen.values().removeIf(other -> !other.equals(item));
        update(lines -> seen.keySet().forEach(line -> lines.put(line, "")));
    }

    List<String> items() throws InterruptedException {
        return read().values().stream().filter(item -> !item.isEmpty()).sorted().toList();
    }

    /** Gets, merges, changes and puts the cart. The client sends the context, and retries under one write id. */
    private void update(Consumer<Map<String, String>> change) throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            WriteResult result = store.update(key, Cart::merge, value -> {
                Map<String, String> lines = value.map(Cart::decode).orElseGet(TreeMap::new);
                change.accept(lines);
                return encode(lines);
            }, WriteOptions.PLAIN.withContentType("application/json"));
            if (result instanceof WriteResult.Written) {
                return;
            }
            if (result instanceof WriteResult.Refused || attempt == 5) {
                throw new IllegalStateException("the update is not confirmed: " + result);
            }
            Thread.sleep(1000); // An Unknown update may be repeated only because both changes are idempotent.
        }
    }

    private Map<String, String> read() throws InterruptedException {
        ReadResult result = store.get(key);
        if (result instanceof ReadResult.Found found) {
            return decode(found.value());
        } else if (result instanceof ReadResult.Siblings siblings) {
            return decode(merge(siblings.versions().stream().map(Sibling::value).toList()));
        } else if (result instanceof ReadResult.NotFound) {
            return new TreeMap<>();
        }
        throw new IllegalStateException("the cart cannot be read: " + result);
    }

    /** Keeps the lines of all versions. A line that one version has removed stays removed. */
    static byte[] merge(List<byte[]> versions) {
        Map<String, String> lines = new TreeMap<>();
        for (byte[] version : versions) {
            decode(version).forEach((line, item) -> lines.merge(line, item, (a, b) -> a.isEmpty() ? a : b));
        }
        return encode(lines);
    }

    private static Map<String, String> decode(byte[] value) {
        try {
            return JSON.readValue(value, new TypeReference<TreeMap<String, String>>() {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] encode(Map<String, String> lines) {
        return JSON.valueToTree(lines).toString().getBytes(UTF_8);
    }

    /** Each shopper adds two items and removes one of them, until the time is over. The cart must hold the others. */
    private void shop(int seconds) throws Exception {
        List<String> expected = Collections.synchronizedList(new ArrayList<>(items()));
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        Callable<Void> shopper = () -> {
            while (System.nanoTime() - end < 0) {
                String kept = "kept-" + UUID.randomUUID();
                String returned = "returned-" + UUID.randomUUID();
                add(returned);
                add(kept);
                remove(returned);
                expected.add(kept);
                Thread.sleep(100);
            }
            return null;
        };
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<Void>> shoppers = threads.invokeAll(Collections.nCopies(4, shopper));
        threads.shutdown();
        for (Future<Void> finished : shoppers) {
            finished.get();
        }
        List<String> items = items();
        if (!items.equals(expected.stream().sorted().toList())) {
            throw new IllegalStateException("the cart holds " + items + " and not " + expected);
        }
        System.out.println("The cart holds " + items.size() + " items. None is lost, and no removed item is back.");
    }
}
