// Changes a shopping cart and prints it: go run cart.go KEY [add|remove ITEM | clear]. See docs/develop/APPLICATIONS.md.

//go:build go1.27

package main

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"time"
	"uuid"
)

// Each new connection reads the CA's file, which changes when the store gets a new CA.
var store = &http.Transport{DialTLSContext: func(ctx context.Context, network, address string) (net.Conn, error) {
	trust := &tls.Config{RootCAs: x509.NewCertPool()}
	trust.RootCAs.AppendCertsFromPEM(must(os.ReadFile(os.Getenv("STORE_CA"))))
	dialer := tls.Dialer{NetDialer: &net.Dialer{Timeout: 6 * time.Second}, Config: trust}
	return dialer.DialContext(ctx, network, address)
}}

// attempt sends a request once. The store drops an attempt that arrives after its deadline.
func attempt(method, key string, header http.Header, body []byte) (*http.Response, []byte, error) {
	deadline := time.Now().Add(6 * time.Second)
	ctx, cancel := context.WithDeadline(context.Background(), deadline)
	defer cancel()
	target := os.Getenv("STORE_URL") + "/v1/keys?key=" + url.QueryEscape(key)
	request := must(http.NewRequestWithContext(ctx, method, target, bytes.NewReader(body)))
	request.Header = header.Clone()
	request.Header.Set("Stator-Deadline", fmt.Sprint(deadline.UnixMilli()))
	answer, err := store.RoundTrip(request)
	if err != nil {
		return nil, nil, err
	}
	defer answer.Body.Close()
	content, err := io.ReadAll(answer.Body)
	return answer, content, err
}

// send sends the same request again and again for up to 20 s, and returns the status and the body of its result.
func send(method, key string, header http.Header, body []byte) (int, []byte) {
	for end := time.Now().Add(20 * time.Second); ; {
		answer, content, err := attempt(method, key, header, body)
		pause, mayPass := time.Second, true
		if err == nil {
			status := answer.StatusCode
			isResult := status == 204 || method == "GET" && (status == 200 || status == 404)
			if isResult && answer.Header.Get("Stator-Context") != "" { // A gateway's own page has no context.
				return status, content
			}
			if seconds, err := strconv.Atoi(answer.Header.Get("Retry-After")); err == nil {
				pause = time.Duration(seconds) * time.Second
			}
			mayPass = status == 429 || status == 500 || status >= 502 && status <= 504
			err = fmt.Errorf("%d %s", status, content)
		}
		if !mayPass || time.Until(end) < pause {
			log.Fatalln(method, key, "is not confirmed:", err)
		}
		time.Sleep(pause)
	}
}

// write makes all attempts one write by a write ID. With Stator-Retry, a late attempt deletes no later value.
func write(method, key string, header http.Header, body []byte) {
	header.Set("Stator-Write-Id", uuid.New().String())
	header.Set("Stator-Retry", "true")
	send(method, key, header, body)
}

func main() {
	switch words := os.Args[1:]; {
	case len(words) == 3 && (words[1] == "add" || words[1] == "remove"):
		quantity := map[string]any{"add": 1, "remove": nil}[words[1]]
		header := http.Header{"Content-Type": {"application/json"}, "Stator-Ttl": {"30d"}, "Stator-Ttl-Scope": {"object"}}
		write("PATCH", words[0], header, must(json.Marshal(map[string]any{words[2]: quantity}))) // It renews all items.
	case len(words) == 2 && words[1] == "clear":
		write("DELETE", words[0], http.Header{}, nil)
	case len(words) != 1:
		log.Fatal("usage: cart KEY [add|remove ITEM | clear]")
	}
	if status, cart := send("GET", os.Args[1], http.Header{}, nil); status == 200 {
		fmt.Println(string(cart))
	} else {
		fmt.Println("{}")
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
