"""Keeps a cart by get, merge and put: python3 merge_by_hand.py KEY add|remove ITEM. See docs/develop/APPLICATIONS.md."""
import base64, json, sys, uuid

from cart import send, write


def read(key):
    """Returns the merged cart and its context. A cart maps line ids to items, and a removed line has the item ""."""
    answer = send("GET", key, [200, 300, 404])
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
write("PUT", key, {"Stator-Context": context, "Stator-Ttl": "30d"}, cart)  # It replaces the versions that were read.
print(", ".join(sorted(filter(None, cart.values()))))
