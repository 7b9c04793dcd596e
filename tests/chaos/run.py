"""Puts three nodes through seeded faults under writes and uploads, and checks that nothing
acknowledged is lost. Then it deletes them, and checks the same after a restore from S3.

It needs nft and SeaweedFS, and runs as root in namespaces of its own:

    unshare --net --mount python3 tests/chaos/run.py BINARY [--faults 200] [--seed N]

The seed fixes the faults and their targets, not their timing.
"""

import argparse
import collections
import json
import random
import socket
import subprocess
import tempfile
import threading
import time
import uuid
from pathlib import Path

import faults
from nodes import Admin, Node, until

S3 = {"AWS_ACCESS_KEY_ID": "greenroom", "AWS_SECRET_ACCESS_KEY": "secret"}
ENDPOINT = "http://127.0.0.1:8333"


class Run:
    """The cluster, its load, and what it has acknowledged."""

    def __init__(self, binary, work, seed):
        self.random, self.admin = random.Random(seed), Admin(timeout=15)
        machines = [
            Node(binary, work / f"node{n}", f"127.0.0.{10 + n}:8080", group=1000 + n)
            for n in range(1, 5)
        ]
        for machine in machines:
            machine.data.mkdir()
            mount = ["mount", "-t", "tmpfs", "-o", "size=600m,mode=700", "none", machine.data]
            subprocess.run(mount, check=True)
        *self.nodes, self.spare = machines
        self.ids = {node: n for n, node in enumerate(self.nodes, 1)}
        self.people, self.files, self.erased = {}, {}, set()
        self.is_over, self.restart_stopped = threading.Event(), False

    def start(self):
        first, *others = self.nodes
        first.start()
        self.admin.set_up(first)
        for node in others:
            node.join(first)
            node.start()
        until("three voters", self.is_healthy)
        self.position = self.admin.ok(first, "POST", "/positions", {"title": "Porter"})["id"]
        # Every node gets its own clients, so that an isolated one holds up no other.
        steps = [(step, node) for step in (self.write, self.upload) for node in self.nodes]
        self.threads = [threading.Thread(target=self.repeat, args=it, daemon=True) for it in steps]
        for thread in self.threads:
            thread.start()

    def repeat(self, step, node):
        while not self.is_over.wait(0.4 if step == self.write else 1):
            step(node, f"{uuid.uuid4()}@example.org")

    def write(self, node, email):
        body = {"email": email, "display_name": "Sam", "role": "candidate", "send_email": False}
        status, reply = self.admin.send(node, "POST", "/people", body)
        if status == 201:
            self.people[json.loads(reply)["id"]] = email

    def upload(self, node, email):
        content = f"{email} led the night shift.".encode() + b" " * random.randrange(30_000)
        if person := self.admin.add_by_cv(node, self.position, email, content):
            self.files[person] = content

    def wait_for_progress(self):
        people, files = len(self.people) + 3, len(self.files) + 2
        until("writes and uploads", lambda: len(self.people) >= people and len(self.files) >= files)

    def is_healthy(self):
        for node in self.nodes:
            if (code := node.process.poll()) is not None:
                assert self.restart_stopped and code == 4, f"a node stopped; see {node.log}"
                node.start()
        return self.admin.is_healthy(self.nodes[0], 3)

    def inject(self):
        fault = self.random.choices(list(faults.WEIGHTS), faults.WEIGHTS.values())[0]
        node, hits_leader = self.random.choice(self.nodes), self.random.random() < 0.4
        if hits_leader:
            leader = until("a leader", self.leader)
            node = next(node for node in self.nodes if self.ids[node] == leader)
        if self.random.random() < 0.15:
            self.erase()
        print(f"{fault.__name__} of node {self.ids[node]}", flush=True)
        fault(self, node)
        self.wait_for_progress()
        until("a healthy cluster", self.is_healthy)
        self.restart_stopped = False
        return fault.__name__

    def erase(self):
        """The next fault then meets a rewrite of the state, a snapshot and a purged log."""
        person = next(iter(self.files))
        content = self.files.pop(person)
        if self.admin.send(self.nodes[0], "DELETE", f"/people/{person}")[0] == 204:
            self.erased.add(content)

    def leader(self):
        status, reply = self.admin.send(self.nodes[0], "GET", "/admin/cluster")
        return status == 200 and json.loads(reply)["leader"]

    def check(self, node):
        """Checks this node's own copy of everything that was acknowledged."""

        def has_files():
            stored = set(faults.stored_files(node).values())
            return stored.issuperset(self.files.values()) and stored.isdisjoint(self.erased)

        until(f"every file and no erased one on {node.data.name}", has_files)
        emails, cursor = {}, ""
        while cursor is not None:
            page = self.admin.ok(node, "GET", f"/people?stale=ok&limit=200{cursor}")
            emails |= {person["id"]: person["email"] for person in page["items"]}
            cursor = page["next"] and f"&cursor={page['next']}"
        assert self.people.items() <= emails.items(), f"{node.data.name} has lost writes"
        for person, content in self.files.items():
            found = self.admin.send(node, "GET", f"/candidates/{person}/cv?stale=ok")
            assert found == (200, content), f"{node.data.name} has lost the CV of {person}"

    def restore_from_bucket(self, work):
        node = self.nodes[0]
        key = self.admin.ok(node, "POST", "/admin/offsite/key", {})
        (work / "key").write_text(key["identity"])
        keys = dict(zip(("access_key", "secret_key"), S3.values(), strict=True))
        body = {"kind": "s3", "endpoint": ENDPOINT, "bucket": "backups", **keys}
        self.admin.ok(node, "PUT", "/admin/offsite", {**body, "recipients": [key["recipient"]]})
        until("the copy", lambda: not self.admin.ok(node, "GET", "/admin/offsite")["copying"], 300)
        for one in self.nodes:
            one.kill()
            faults.empty(one.data)
        source = ["s3://backups", "--s3-endpoint", ENDPOINT, "--identity", work / "key"]
        node.run("backup", "restore", *source, **S3)
        node.start()
        self.check(node)


def start_s3(folder):
    folder.mkdir()
    credentials = [dict(zip(("accessKey", "secretKey"), S3.values(), strict=True))]
    user = {"name": "greenroom", "credentials": credentials, "actions": ["Admin"]}
    (folder / "s3.json").write_text(json.dumps({"identities": [user]}))
    flags = "-s3 -s3.config=s3.json -dir=. -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.peers=none"
    flags += " -master.telemetry=false -master.volumeSizeLimitMB=256 -volume.max=30"
    quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
    server = subprocess.Popen(["weed", "server", *flags.split()], cwd=folder, **quiet)
    until("SeaweedFS", lambda: socket.socket().connect_ex(("127.0.0.1", 8333)) == 0)
    create = "s3.bucket.create -name backups"
    subprocess.run(["weed", "shell", "-master=127.0.0.1:9333"], input=create, text=True, **quiet)
    return server


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binary", type=lambda path: Path(path).resolve())
    parser.add_argument("--faults", type=int, default=200)
    parser.add_argument("--seed", type=int, default=int(time.time()))
    parser.add_argument("--logs", type=Path, help="the folder for the nodes' logs")
    args = parser.parse_args()
    links = subprocess.run(["ip", "-o", "link", "show", "up"], capture_output=True, check=True)
    assert not links.stdout, "run it in a new network namespace: unshare --net --mount"
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    faults.nft("add table ip chaos\nadd chain ip chaos out { type filter hook output priority 0; }")
    work = Path(tempfile.mkdtemp(prefix="greenroom-chaos-", dir=args.logs)).resolve()
    work.chmod(0o755)
    print(f"seed {args.seed}, logs in {work}", flush=True)
    run, server = Run(args.binary, work, args.seed), None
    try:
        run.start()
        run.wait_for_progress()
        counts = collections.Counter(run.inject() for _ in range(args.faults))
        run.is_over.set()
        for thread in run.threads:
            thread.join()
        until("a healthy cluster", run.is_healthy)
        for node in run.nodes:
            run.check(node)
        print(
            f"{dict(counts)}: each node has all {len(run.people)} writes and {len(run.files)} files"
        )
        server = start_s3(work / "s3")
        run.restore_from_bucket(work)
        print("the node that was restored from the bucket has them too")
    finally:
        for node in [*run.nodes, run.spare]:
            node.kill()
        if server:
            server.kill()


if __name__ == "__main__":
    main()
