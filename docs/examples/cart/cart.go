// Changes a shopping cart and prints it: go run cart.go KEY [add|remove ITEM]. See docs/APPLICATIONS.md.
package main

import (
	"bytes"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/url"
	"os"
	"time"
)

var trust = &tls.Config{RootCAs: x509.NewCertPool()}
var store = &http.Transport{TLSClientConfig: trust, ResponseHeaderTimeout: 10 * time.Second}

// send sends a request up to five times. All attempts have the same headers and the same body.
func send(method, key string, header http.Header, body []byte) *http.Response {
	target := os.Getenv("STORE_URL") + "/v1/keys?key=" + url.QueryEscape(key)
	for attempt := 1; ; attempt++ {
		request := must(http.NewRequest(method, target, bytes.NewReader(body)))
		request.Header = header
		answer, err := store.RoundTrip(request)
		status := 0
		if err == nil {
			status = answer.StatusCode
			isResult := status == 204 || method == "GET" && (status == 200 || status == 404)
			if isResult && answer.Header.Get("Stator-Context") != "" { // A gateway's own page has no context.
				return answer
			}
			err = fmt.Errorf("%d %s", status, must(io.ReadAll(answer.Body)))
		}
		if attempt == 5 || status != 0 && status != 429 && (status < 502 || status > 504) {
			log.Fatalln(method, key, "is not confirmed:", err)
		}
		time.Sleep(time.Second)
	}
}

func main() {
	if len(os.Args) != 2 && (len(os.Args) != 4 || os.Args[2] != "add" && os.Args[2] != "remove") {
		log.Fatal("usage: cart KEY [add|remove ITEM]")
	}
	trust.RootCAs.AppendCertsFromPEM(must(os.ReadFile(os.Getenv("STORE_CA"))))
	key := os.Args[1]
	if len(os.Args) == 4 {
		patch := map[string]any{os.Args[3]: nil}
		if os.Args[2] == "add" {
			patch[os.Args[3]] = 1
		}
		id := fmt.Sprintf("%x", must(io.ReadAll(io.LimitReader(rand.Reader, 16))))
		header := http.Header{"Content-Type": {"application/merge-patch+json"}, "Stator-Write-Id": {id}}
		header.Set("Stator-Ttl", "30d")
		header.Set("Stator-Ttl-Scope", "object") // The TTL renews all items.
		send("PATCH", key, header, must(json.Marshal(patch)))
	}
	if cart := send("GET", key, http.Header{}, nil); cart.StatusCode == 200 {
		fmt.Println(string(must(io.ReadAll(cart.Body))))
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
