"""An interviewer must not get the invitation of an account that an admin has invited."""

from node import NodeTest


class InviteTakeover(NodeTest):
    def test_adding_a_pending_admin_to_an_interview_shows_no_link(self):
        node = self.node
        token = node.add_person(self.admin, "interviewer")["access_token"]
        node.invite(self.admin, "admin").expect(201)
        live = node.api("POST", "/interviews", {"kind": "live", "title": "Round"}, token).expect(
            201
        )
        member = {"email": "admin@example.org", "part": "candidate"}
        response = node.api("POST", f"/interviews/{live['id']}/members", member, token)
        # Adding the member and refusing to are both safe.
        self.assertIn(response.status, (200, 201, 403, 409))
        self.assertIsNone(response.json.get("invite_url"))
