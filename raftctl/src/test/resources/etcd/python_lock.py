"""Holds a lock of python-etcd3 at HOST:PORT until the file "stop" exists, and checks that it never loses it."""
import os
import sys
import time

import etcd3

host, port = sys.argv[1].split(":")
client = etcd3.client(host, port, timeout=60)
with client.lock("job", ttl=120) as lock:
    print("held", flush=True)
    while True:
        stopping = os.path.exists("stop")
        try:
            assert lock.refresh()[0].TTL > 0, "the lease has ended"
            assert lock.is_acquired(), "the key is not the holder's"
            assert client.get("/locks/job")[1].lease_id == lock.lease.id, "the key has another lease"
            if stopping:
                break
        except etcd3.exceptions.ConnectionFailedError:
            pass  # The node is being replaced.
        time.sleep(0.1)
print("passed")
