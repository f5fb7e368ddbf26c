// Changes a shopping cart and prints it: java Cart.java KEY [add|remove ITEM | clear]. See APPLICATIONS.md.
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.client.*;
import dev.stator.ring.Key;

void main(String[] words) throws Exception {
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
        IO.println(switch (client.blocking().get(key)) {
            case ReadResult.Found cart -> new String(cart.value(), StandardCharsets.UTF_8);
            case ReadResult.NotFound _ -> "{}";
            case ReadResult other -> throw new IllegalStateException("the cart cannot be read: " + other);
        });
    }
}
