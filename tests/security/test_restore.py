"""Restoring a backup must not bring back credentials that were revoked after it was made."""

import time

from node import TIMEOUT_SECONDS, NodeTest, run

POLL_SECONDS = 0.05


class Restore(NodeTest):
    def share_a_practice(self, token):
        """The path of a finished practice and a share of its report."""
        node = self.node
        body = {"kind": "practice", "questions": ["What did you build?"]}
        path = f"/interviews/{node.api('POST', '/interviews', body, token).expect(201)['id']}"
        question = node.api("POST", f"{path}/start", {}, token).expect(200)["questions"][0]
        answer = {"question_id": question["question_id"], "text": "I built a booking page."}
        node.api("POST", f"{path}/answers", answer, token)
        node.api("POST", f"{path}/finish", {}, token)
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while node.api("GET", f"{path}/report", token=token).status != 200:
            self.assertLess(time.monotonic(), deadline, "the report was not made")
            time.sleep(POLL_SECONDS)
        return path, node.api("POST", f"{path}/shares", {"expires_in": 86400}, token).expect(201)

    def test_revoked_credentials_stay_revoked(self):
        node = self.node
        admin = node.add_person(self.admin, "admin")["access_token"]
        candidate = node.add_person(self.admin, "candidate")
        session = candidate["access_token"]
        api_token = node.api("POST", "/me/tokens", {"name": "leaked"}, admin).expect(201)
        practice, share = self.share_a_practice(session)
        key_id = node.request("GET", "/.well-known/jwks.json").json["keys"][0]["kid"]

        def working(at):
            keys = at.request("GET", "/.well-known/jwks.json").expect(200)["keys"]
            works = {
                "API token": at.api("GET", "/people", token=api_token["token"]).status == 200,
                "share link": at.api("GET", f"/shared/{share['token']}").status == 200,
                "session": at.api("GET", "/me", token=session).status == 200,
                "signing key": any(key["kid"] == key_id for key in keys),
            }
            return [name for name, ok in works.items() if ok]

        self.assertEqual(working(node), ["API token", "share link", "session", "signing key"])
        backup, restored = self.folder / "before.backup", self.folder / "restored"
        run(node.data, "backup", "create", backup)
        node.api("DELETE", f"/me/tokens/{api_token['id']}", token=admin)
        node.api("DELETE", f"{practice}/shares/{share['id']}", token=session)
        node.api("POST", "/auth/logout", {"refresh_token": candidate["refresh_token"]})
        node.api("POST", "/admin/keys/rotate", {"at_once": True}, self.admin)
        self.assertEqual(working(node), [])

        run(restored, "backup", "restore", backup)
        second = self.start_node(restored)
        second.sign_in("owner").expect(200)
        self.assertEqual(working(second), [])
