// Changes a shopping cart and prints its items: go run cart.go KEY add|remove ITEM. See docs/APPLICATIONS.md.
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
	"sort"
	"strconv"
	"strings"
	"time"
)

var trust = &tls.Config{RootCAs: x509.NewCertPool()}
var client = &http.Client{
	Timeout:       10 * time.Second,
	Transport:     &http.Transport{TLSClientConfig: trust},
	CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
}

// send sends a request up to five times. All attempts have the same headers and the same body.
func send(method, key string, header http.Header, body []byte) (status int, context string, content []byte) {
	target := strings.TrimSuffix(os.Getenv("STORE_URL"), "/") + "/v1/keys?key=" + url.QueryEscape(key)
	for attempt := 1; ; attempt++ {
		request, err := http.NewRequest(method, target, bytes.NewReader(body))
		check(err)
		request.Header = header
		answer, err := client.Do(request)
		pause := 1
		if err == nil {
			status, context = answer.StatusCode, answer.Header.Get("Stator-Context")
			content, err = io.ReadAll(answer.Body)
			answer.Body.Close()
			if seconds, err := strconv.Atoi(answer.Header.Get("Retry-After")); err == nil {
				pause = seconds
			}
		}
		isResult := method == "GET" && (status == 200 || status == 300 || status == 404) || method != "GET" && status == 204
		if err == nil && isResult && context != "" { // A gateway's own page has no context.
			return status, context, content
		} else if attempt == 5 || pause > 10 || err == nil && status != 429 && (status < 502 || status > 504) {
			log.Fatalln(method, key, "is not confirmed:", status, string(content), err)
		}
		time.Sleep(time.Duration(pause) * time.Second)
	}
}

func main() {
	if len(os.Args) != 4 || os.Args[2] != "add" && os.Args[2] != "remove" {
		log.Fatal("usage: cart KEY add|remove ITEM")
	}
	key, verb, item := os.Args[1], os.Args[2], os.Args[3]
	ca, err := os.ReadFile(os.Getenv("STORE_CA"))
	check(err)
	trust.RootCAs.AppendCertsFromPEM(ca)

	status, context, body := send("GET", key, http.Header{}, nil)
	var answer struct{ Siblings []struct{ Value []byte } } // The JSON decoder decodes the base64.
	if status == 200 {
		answer.Siblings = []struct{ Value []byte }{{body}}
	} else if status == 300 { // Concurrent writes have left several versions.
		check(json.Unmarshal(body, &answer))
	}
	cart := map[string]string{} // A cart maps line ids to items, and a removed line has the item "".
	for _, sibling := range answer.Siblings {
		var version map[string]string
		check(json.Unmarshal(sibling.Value, &version))
		for line, other := range version {
			if _, known := cart[line]; !known || other == "" { // A line that one version has removed stays removed.
				cart[line] = other
			}
		}
	}

	random := make([]byte, 16)
	_, err = rand.Read(random)
	check(err)
	id := fmt.Sprintf("%x", random)
	if verb == "add" {
		cart[id] = item
	}
	var items []string
	for line, other := range cart {
		if verb == "remove" && other == item {
			cart[line] = ""
		} else if other != "" {
			items = append(items, other)
		}
	}
	body, err = json.Marshal(cart)
	check(err)
	// The context names the versions that this write replaces. The write id makes its attempts one write.
	send("PUT", key, http.Header{"Content-Type": {"application/json"}, "Stator-Context": {context}, "Stator-Write-Id": {id}}, body)
	sort.Strings(items)
	fmt.Println(strings.Join(items, ", "))
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
