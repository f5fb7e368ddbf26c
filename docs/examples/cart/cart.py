"""Changes a shopping cart and prints it: python3 cart.py KEY [add|remove ITEM]. See docs/APPLICATIONS.md."""
import os, sys, uuid

import requests
from requests.adapters import HTTPAdapter, Retry

store = requests.Session()  # It retries with the same headers and the same body.
retry = Retry(4, allowed_methods=None, status_forcelist=(429, 502, 503, 504), backoff_factor=0.5)
store.mount("https://", HTTPAdapter(max_retries=retry))


def send(method, key, results, **request):
    answer = store.request(method, os.environ["STORE_URL"] + "/v1/keys", params={"key": key}, timeout=10,
                           verify=os.environ["STORE_CA"], allow_redirects=False, **request)
    if answer.status_code not in results or "Stator-Context" not in answer.headers:  # A gateway's own page has none.
        sys.exit(f"{method} {key} is not confirmed: {answer.status_code} {answer.text}")
    return answer


if len(sys.argv) != 2 and (len(sys.argv) != 4 or sys.argv[2] not in ("add", "remove")):
    sys.exit("usage: cart.py KEY [add|remove ITEM]")
key, *change = sys.argv[1:]
if change:
    verb, item = change
    headers = {"Content-Type": "application/merge-patch+json", "Stator-Write-Id": str(uuid.uuid4()),
               "Stator-Ttl": "30d", "Stator-Ttl-Scope": "object"}  # The TTL renews all items.
    send("PATCH", key, [204], headers=headers, json={item: 1 if verb == "add" else None})
cart = send("GET", key, [200, 404])
print(cart.text if cart.ok else "{}")
