"""Keeps a cart by get, merge and put: python3 merge_by_hand.py KEY add|remove ITEM. See docs/APPLICATIONS.md."""
import base64, json, os, sys, time, uuid

import requests


def send(method, key, headers=None, body=None):
    """Sends a request up to five times. All attempts have the same headers and the same body."""
    pause = 0
    for _ in range(5):
        time.sleep(pause)
        pause = 1
        try:
            answer = requests.request(method, os.environ["STORE_URL"].rstrip("/") + "/v1/keys", params={"key": key},
                                      headers=headers, data=body, verify=os.environ["STORE_CA"], timeout=10,
                                      allow_redirects=False)
        except requests.RequestException as error:
            problem = error
            continue
        results = (200, 300, 404) if method == "GET" else (204,)
        if answer.status_code in results and "Stator-Context" in answer.headers:  # A gateway's own page has none.
            return answer
        problem = f"{answer.status_code} {answer.text}"
        if answer.headers.get("Retry-After", "").isdecimal():
            pause = int(answer.headers["Retry-After"])
        if answer.status_code not in (429, 502, 503, 504) or pause > 10:
            break
    sys.exit(f"{method} {key} is not confirmed: {problem}")


def read(key):
    """Returns the merged cart and its context. A cart maps line ids to items, and a removed line has the item ""."""
    answer = send("GET", key)
    versions = []
    if answer.status_code == 200:
        versions = [answer.content]
    elif answer.status_code == 300:  # Concurrent writes have left several versions.
        versions = [base64.b64decode(sibling["value"]) for sibling in answer.json()["siblings"]]
    cart = {}
    for version in versions:
        for line, item in json.loads(version).items():
            if cart.get(line) != "":  # A line that one version has removed stays removed.
                cart[line] = item
    return cart, answer.headers["Stator-Context"]


if len(sys.argv) != 4 or sys.argv[2] not in ("add", "remove"):
    sys.exit("usage: merge_by_hand.py KEY add|remove ITEM")
key, verb, item = sys.argv[1:]
cart, context = read(key)
if verb == "add":
    cart[str(uuid.uuid4())] = item
else:
    cart = {line: "" if other == item else other for line, other in cart.items()}
# The context names the versions that this write replaces. The write id makes its attempts one write.
headers = {"Content-Type": "application/json", "Stator-Context": context, "Stator-Write-Id": str(uuid.uuid4()),
           "Stator-Ttl": "30d"}
send("PUT", key, headers, json.dumps(cart))
print(", ".join(sorted(filter(None, cart.values()))))
