package shop;

import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.io.Serializable;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.annotation.SessionScope;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/** The pages of the scenarios that need no login. */
@RestController
@RequestMapping("/open")
public class Pages {
    @Component
    @SessionScope
    public static class Cart implements Serializable {
        private final Set<String> items = new TreeSet<>();

        public Set<String> items() {
            return items;
        }
    }

    private final Map<String, CompletableFuture<String>> signals = new ConcurrentHashMap<>();
    private final Cart cart;

    Pages(Cart cart) {
        this.cart = cart;
    }

    @GetMapping("/alive")
    void alive() {}

    @PostMapping("/arrival")
    void arrival(String gate) {
        signal("arrival " + gate).join();
    }

    @PostMapping("/release")
    void release(String gate) {
        signal("release " + gate).complete("released");
    }

    @GetMapping("/id")
    String id(HttpSession session) {
        return session.getId();
    }

    @GetMapping("/attribute")
    String attribute(HttpSession session, String name) {
        return (String) session.getAttribute(name);
    }

    @PostMapping("/mark")
    void mark(HttpSession session, String value) {
        session.setAttribute("mark", value);
    }

    @GetMapping("/poll")
    CompletableFuture<String> poll(HttpSession session, String gate) {
        return arriveAt(gate);
    }

    @GetMapping("/missing")
    void missing(HttpSession session, HttpServletResponse response, String gate) throws IOException {
        arriveAt(gate).join();
        response.sendError(404);
    }

    @PostMapping("/redirect")
    void redirect(HttpSession session, HttpServletResponse response, String value) throws IOException {
        session.setAttribute("mark", value);
        response.sendRedirect("/open/attribute?name=mark");
    }

    @PostMapping("/async")
    Callable<String> async(HttpSession session, String value) {
        session.setAttribute("first", value);
        return () -> {
            Thread.sleep(3);
            session.setAttribute("second", value);
            return "done";
        };
    }

    @PostMapping("/stream")
    StreamingResponseBody stream(HttpSession session, String value) {
        session.setAttribute("mark", value);
        return body -> {
            body.write('a');
            body.flush();
            body.write('b');
        };
    }

    @PostMapping("/cart")
    int add(String item) {
        cart.items().add(item);
        return cart.items().size();
    }

    @GetMapping("/cart")
    int show(String gate) {
        int items = cart.items().size();
        if (gate != null) {
            arriveAt(gate).join();
        }
        return items;
    }

    private CompletableFuture<String> arriveAt(String gate) {
        signal("arrival " + gate).complete("arrived");
        return signal("release " + gate);
    }

    private CompletableFuture<String> signal(String name) {
        return signals.computeIfAbsent(name, absent -> new CompletableFuture<>());
    }
}
