import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.client.*;
import dev.stator.ring.Key;
import java.nio.file.*;
import java.time.Duration;
import java.util.*;

/** Changes a shopping cart and prints it: java Cart.java KEY [add|remove ITEM | clear]. See APPLICATIONS.md. */
public class Cart {
    public static void main(String[] words) throws Exception {
        boolean clears = words.length == 2 && words[1].equals("clear");
        if (words.length != 1 && !clears && (words.length != 3 || !words[1].matches("add|remove"))) {
            throw new IllegalArgumentException("usage: Cart.java KEY [add|remove ITEM | clear]");
        }
        Key key = Key.of(words[0]);
        Address node = Address.parse(System.getenv("STORE_URL"));
        Path authority = Path.of(System.getenv("STORE_CA"));
        try (StatorClient client = StatorClient.open(ClientConfig.of(List.of(node), authority))) {
            if (words.length == 3) {
                Integer quantity = words[1].equals("add") ? 1 : null;
                String patch = new ObjectMapper().createObjectNode().put(words[2], quantity).toString();
                WriteOptions renewing = WriteOptions.PLAIN.withObjectTtl(Duration.ofDays(30)); // for all items
                WriteResult result = client.blocking().patch(key, patch, renewing); // It retries under one write ID.
                if (!(result instanceof WriteResult.Written)) {
                    throw new IllegalStateException("the patch is not confirmed: " + result);
                }
            } else if (clears && !(client.blocking().delete(key) instanceof WriteResult.Written)) {
                throw new IllegalStateException("the delete is not confirmed");
            }
            ReadResult cart = client.blocking().get(key);
            if (cart instanceof ReadResult.Failed || cart instanceof ReadResult.Siblings) {
                throw new IllegalStateException("the cart cannot be read: " + cart);
            }
            System.out.println(cart instanceof ReadResult.Found found ? new String(found.value(), UTF_8) : "{}");
        }
    }
}
