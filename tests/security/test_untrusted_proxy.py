"""Default settings behind a proxy on the same machine, where every client is on loopback."""

from concurrent.futures import ThreadPoolExecutor

from node import NodeTest, proxied

STRANGER, OWNER = proxied("203.0.113.9"), proxied("198.51.100.7")
# One more than the number of failed sign-ins that an account allows.
WRONG_PASSWORDS = 101


class UntrustedProxy(NodeTest):
    def test_metrics_are_not_public(self):
        self.assertEqual(self.node.request("GET", "/metrics").status, 200)
        self.assertNotEqual(self.node.request("GET", "/metrics", headers=STRANGER).status, 200)

    def test_a_stranger_cannot_lock_an_account_without_a_warning_in_the_log(self):
        def guess(n):
            return self.node.sign_in("owner", f"wrong-{n}", STRANGER).status

        with ThreadPoolExecutor(8) as pool:
            self.assertNotIn(200, list(pool.map(guess, range(WRONG_PASSWORDS))))
        if self.node.sign_in("owner", headers=OWNER).status != 200:
            self.assertRegex(self.node.log.read_text().lower(), "proxy|forwarded")
