"""Session cookies behind a proxy that terminates TLS."""

from node import NodeTest, proxied


class SecureCookies(NodeTest):
    settings = 'public_url = "https://interviews.example.org"\ntrusted_proxies = ["127.0.0.0/8"]\n'

    def test_every_cookie_is_secure(self):
        response = self.node.sign_in("owner", headers=proxied("198.51.100.7"))
        response.expect(200)
        self.assertTrue(response.cookies)
        for cookie in response.cookies:
            self.assertIn("secure", [part.strip() for part in cookie.lower().split(";")])
