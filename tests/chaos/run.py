"""Puts three nodes through seeded faults under writes and uploads, and checks that nothing
acknowledged is lost. After each fault, every acknowledged file must have a copy and the cluster
must serve. Then it deletes the nodes, and checks the data after a restore from S3.

It needs nft and SeaweedFS, and runs as root in namespaces of its own:

    unshare --net --mount python3 tests/chaos/run.py BINARY [--faults 300] [--seed N]

The seed fixes the faults and their targets, not their timing.
"""

import argparse
import collections
import contextlib
import json
import random
import subprocess
import tempfile
import threading
import time
import uuid
from pathlib import Path

import bucket
import disasters
import faults
from nodes import Admin, Node, until

WEIGHTS = faults.WEIGHTS | disasters.WEIGHTS
# The disks are small.
SETTINGS = {"GREENROOM_BACKUP_KEEP_LAST": "1", "GREENROOM_BACKUP_KEEP_WEEKLY": "0"}


class Run:
    """The cluster, its load, and what it has acknowledged."""

    def __init__(self, binary, work, seed, weights):
        self.weights = weights
        self.random, self.admin = random.Random(seed), Admin(timeout=15)
        machines = [
            Node(binary, work / f"node{n}", f"127.0.0.{10 + n}:8080", 1000 + n, **SETTINGS)
            for n in range(1, 5)
        ]
        for machine in machines:
            machine.data.mkdir()
            mount = ["mount", "-t", "tmpfs", "-o", "size=1g,mode=700", "none", machine.data]
            subprocess.run(mount, check=True)
        *self.nodes, self.spare = machines
        self.ids = {node: n for n, node in enumerate(self.nodes, 1)}
        self.people, self.files, self.erased = {}, {}, set()
        self.is_over, self.restart_stopped = threading.Event(), False
        self.locks, self.key = [], work / "key"
        self.source = ["s3://backups", "--s3-endpoint", bucket.ENDPOINT, "--identity", self.key]
        self.bucket = bucket.Bucket(work / "s3")

    def start(self):
        first, *others = self.nodes
        first.start()
        self.admin.set_up(first)
        for node in others:
            node.join(first)
            node.start()
        until("three voters", self.is_healthy)
        self.position = self.admin.ok(first, "POST", "/positions", {"title": "Porter"})["id"]
        self.set_up_offsite(first)
        # Every node gets its own clients, so that an isolated one holds up no other.
        steps = [(step, node) for step in (self.write, self.upload) for node in self.nodes]
        self.threads = [threading.Thread(target=self.repeat, args=it, daemon=True) for it in steps]
        for thread in self.threads:
            thread.start()

    def repeat(self, step, node):
        self.locks.append(lock := threading.Lock())
        while not self.is_over.wait(0.4 if step == self.write else 1):
            with lock:
                step(node, f"{uuid.uuid4()}@example.org")

    @contextlib.contextmanager
    def load_paused(self):
        with contextlib.ExitStack() as held:
            for lock in self.locks:
                held.enter_context(lock)
            yield

    def write(self, node, email):
        body = {"email": email, "display_name": "Sam", "role": "candidate", "send_email": False}
        status, reply = self.admin.send(node, "POST", "/people", body)
        if status == 201:
            self.people[json.loads(reply)["id"]] = email

    def upload(self, node, email):
        content = f"{email} led the night shift.".encode() + b" " * random.randrange(30_000)
        if person := self.admin.add_by_cv(node, self.position, email, content):
            self.files[person] = (email, content)

    def wait_for_progress(self, files=2):
        people, files = len(self.people) + 3, len(self.files) + files
        until("writes and uploads", lambda: len(self.people) >= people and len(self.files) >= files)

    def is_healthy(self):
        for node in self.nodes:
            if (code := node.process.poll()) is not None:
                assert self.restart_stopped and code == 4, f"a node stopped; see {node.log}"
                node.start()
        return self.admin.is_healthy(self.nodes[0], 3) and not self.has_leaving_node()

    def has_leaving_node(self):
        """A replaced node votes until the others have verified their files."""
        status, reply = self.admin.send(self.nodes[0], "GET", "/admin/overview")
        return status != 200 or b"node.leaving" in reply

    def inject(self):
        fault = self.random.choices(list(self.weights), self.weights.values())[0]
        node, hits_leader = self.random.choice(self.nodes), self.random.random() < 0.4
        if hits_leader:
            leader = until("a leader", self.leader)
            node = next(node for node in self.nodes if self.ids[node] == leader)
        if self.random.random() < 0.15:
            self.erase()
        print(f"{fault.__name__} of node {self.ids[node]}", flush=True)
        fault(self, node)
        self.check_last_copies()
        self.wait_for_progress()
        until("a healthy cluster", self.is_healthy)
        self.restart_stopped = False
        return fault.__name__

    def erase(self):
        """The next fault then meets a rewrite of the state, a snapshot and a purged log."""
        person = next(iter(self.files))
        email, _ = self.files.pop(person)
        if self.admin.send(self.nodes[0], "DELETE", f"/people/{person}")[0] == 204:
            self.erased.add(email)

    def leader(self):
        status, reply = self.admin.send(self.nodes[0], "GET", "/admin/cluster")
        return status == 200 and json.loads(reply)["leader"]

    def files_lacking(self, nodes):
        """The acknowledged files that none of these nodes has."""
        emails = {email for email, _ in list(self.files.values())}
        return emails.difference(*map(faults.stored_files, nodes))

    def check_last_copies(self, nodes=None):
        lost = self.files_lacking(nodes or self.nodes)
        assert not lost, f"no copy is left of the CVs of {lost}"

    def has_everything(self, node):
        status, reply = self.admin.send(node, "GET", "/admin/cluster")
        nodes = json.loads(reply)["nodes"] if status == 200 else []
        return nodes and not any(one["lag"] for one in nodes) and not self.files_lacking([node])

    def check(self, node):
        """Checks this node's own copy of everything that was acknowledged."""

        def has_files():
            has_erased = self.erased & faults.stored_files(node).keys()
            return not self.files_lacking([node]) and not has_erased

        until(f"every file and no erased one on {node.data.name}", has_files)
        emails, cursor = {}, ""
        while cursor is not None:
            page = self.admin.ok(node, "GET", f"/people?stale=ok&limit=200{cursor}")
            emails |= {person["id"]: person["email"] for person in page["items"]}
            cursor = page["next"] and f"&cursor={page['next']}"
        assert self.people.items() <= emails.items(), f"{node.data.name} has lost writes"
        for person, (_, content) in self.files.items():
            found = self.admin.send(node, "GET", f"/candidates/{person}/cv?stale=ok")
            assert found == (200, content), f"{node.data.name} has lost the CV of {person}"

    def set_up_offsite(self, node):
        key = self.admin.ok(node, "POST", "/admin/offsite/key", {})
        self.key.write_text(key["identity"])
        keys = dict(zip(("access_key", "secret_key"), bucket.KEYS.values(), strict=True))
        body = {"kind": "s3", "endpoint": bucket.ENDPOINT, "bucket": "backups", **keys}
        self.admin.ok(node, "PUT", "/admin/offsite", {**body, "recipients": [key["recipient"]]})
        self.wait_for_copy(node)

    def offsite(self, node):
        return self.admin.ok(node, "GET", "/admin/offsite")

    def wait_for_copy(self, node):
        until("the copy", lambda: not self.offsite(node)["copying"], 300)
        return self.offsite(node)

    def copy_offsite(self, node):
        """Returns the status after the attempt."""
        self.admin.ok(node, "POST", "/admin/offsite/copy", {})
        return self.wait_for_copy(node)

    def restore_from_bucket(self):
        node = self.nodes[0]
        assert not self.copy_offsite(node)["problem"]
        for one in self.nodes:
            one.kill()
            faults.empty(one.data)
        node.run("backup", "restore", *self.source, **bucket.KEYS)
        node.start()
        node.run("backup", "resume")
        self.check(node)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binary", type=lambda path: Path(path).resolve())
    parser.add_argument("--faults", type=int, default=300)
    parser.add_argument("--seed", type=int, default=int(time.time()))
    parser.add_argument("--logs", type=Path, help="the folder for the nodes' logs")
    parser.add_argument("--only", nargs="+", choices=[fault.__name__ for fault in WEIGHTS])
    args = parser.parse_args()
    weights = {it: n for it, n in WEIGHTS.items() if not args.only or it.__name__ in args.only}
    links = subprocess.run(["ip", "-o", "link", "show", "up"], capture_output=True, check=True)
    assert not links.stdout, "run it in a new network namespace: unshare --net --mount"
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    faults.nft("add table ip chaos\nadd chain ip chaos out { type filter hook output priority 0; }")
    work = Path(tempfile.mkdtemp(prefix="greenroom-chaos-", dir=args.logs)).resolve()
    work.chmod(0o755)
    print(f"seed {args.seed}, logs in {work}", flush=True)
    run = Run(args.binary, work, args.seed, weights)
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
        run.restore_from_bucket()
        print("the node that was restored from the bucket has them too")
    finally:
        for node in [*run.nodes, run.spare]:
            node.kill()
        run.bucket.process.kill()


if __name__ == "__main__":
    main()
