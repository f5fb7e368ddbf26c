# /// script
# requires-python = ">=3.15"
# dependencies = ["requests"]
# ///
"""Changes a shopping cart and prints it: python3 cart.py KEY [add|remove ITEM | clear]. See docs/develop/APPLICATIONS.md."""
import os, sys, time, uuid

import requests

store = requests.Session()  # It reads the CA's file for each new connection.


def send(method, key, results, headers=frozendict(), body=None):
    """Sends the same request again and again for up to 20 s. Only the deadline changes."""
    end = time.monotonic() + 20
    while True:
        pause = 1
        deadline = {"Stator-Deadline": str(int(time.time()) + 6)}  # The store drops an attempt that arrives later.
        try:
            answer = store.request(method, os.environ["STORE_URL"].rstrip("/") + "/v1/keys", params={"key": key},
                                   headers=headers | deadline, json=body, verify=os.environ["STORE_CA"], timeout=6,
                                   allow_redirects=False)
            if answer.status_code in results and "Stator-Context" in answer.headers:  # A gateway's own page has none.
                return answer
            problem = f"{answer.status_code} {answer.text}"
            if answer.status_code not in (429, 500, 502, 503, 504):
                break
            if answer.headers.get("Retry-After", "").isdecimal():
                pause = int(answer.headers["Retry-After"])
        except requests.RequestException as error:
            problem = error
        if time.monotonic() + pause > end:
            break
        time.sleep(pause)
    sys.exit(f"{method} {key} is not confirmed: {problem}")


def write(method, key, headers=frozendict(), body=None):
    """The write ID makes all attempts one write. With Stator-Retry, a late attempt deletes no later value."""
    send(method, key, [204], headers | {"Stator-Write-Id": str(uuid.uuid4()), "Stator-Retry": "true"}, body)


if __name__ == "__main__":
    key, *change = sys.argv[1:] or [""]
    if len(change) == 2 and change[0] in ("add", "remove"):
        renewing = {"Stator-Ttl": "30d", "Stator-Ttl-Scope": "object"}  # The TTL renews all items.
        write("PATCH", key, renewing, {change[1]: 1 if change[0] == "add" else None})
    elif change == ["clear"]:
        write("DELETE", key)
    elif change or not key:
        sys.exit("usage: cart.py KEY [add|remove ITEM | clear]")
    cart = send("GET", key, [200, 404])
    print(cart.text if cart.ok else "{}")
