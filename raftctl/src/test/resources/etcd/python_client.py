"""Uses python-etcd3 against HOST:PORT, a member of an empty cluster of three, and checks the answers."""
import queue
import sys

import etcd3


def expect(actual, expected):
    if actual != expected:
        raise AssertionError(f"got {actual!r}, expected {expected!r}")


host, port = sys.argv[1].split(":")
client = etcd3.client(host, port, timeout=60)

events, cancel = client.watch_prefix("app/", prev_kv=True)
expect(client.put("app/a", "1").header.revision, 2)
expect(client.put_if_not_exists("app/a", "2"), False)
expect(client.put_if_not_exists("app/b", "2"), True)
expect(client.replace("app/a", "1", "3"), True)
expect([value for value, _ in client.get_prefix("app/", sort_order="descend")], [b"2", b"3"])
txn = client.transactions
succeeded, results = client.transaction([txn.version("app/a") > 1], [txn.get("app/a"), txn.delete("app/b")], [])
expect((succeeded, results[0][0][0]), (True, b"3"))
for expected in [(2, b"1", b""), (3, b"2", b""), (4, b"3", b"1"), (5, b"", b"2")]:
    event = next(events)
    expect((event.mod_revision, event.value, event.prev_value), expected)

lease = client.lease(60)
client.put("app/leased", "x", lease)
expect((lease.granted_ttl, list(lease.keys), lease.refresh()[0].TTL), (60, [b"app/leased"], 60))
lease.revoke()
expect(lease.remaining_ttl, -1)
client.put("app/short", "x", client.lease(5))
expect([type(next(events)).__name__ for _ in range(4)], ["PutEvent", "DeleteEvent"] * 2)
cancel()

with client.lock("job") as lock:
    expect(lock.is_acquired(), True)
    expect(client.put_if_not_exists("/locks/job", "other"), False)
expect(client.get("/locks/job"), (None, None))

client.compact(5)
answers = queue.Queue()
client.add_watch_callback("app/a", answers.put, start_revision=2)
expect(answers.get(timeout=60).compacted_revision, 5)

large = bytes(1_500_000)
client.put("large", large)
expect(client.get("large")[0] == large, True)

names = sorted(member.name for member in client.members)
expect(names, ["n1", "n2", "n3"])
expect(client.status().leader.name in names, True)
expect(list(client.list_alarms()), [])
with open("backup", "wb") as backup:
    client.snapshot(backup)
print("passed")
