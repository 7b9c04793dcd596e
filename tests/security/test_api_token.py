"""An admin's API token must not reach, through /people, what /me refuses it."""

from node import NodeTest


class ApiToken(NodeTest):
    def setUp(self):
        super().setUp()
        self.owner = self.node.add_person(self.admin, "admin")
        created = self.node.api("POST", "/me/tokens", {"name": "ci"}, self.owner["access_token"])
        self.token = created.expect(201)["token"]

    def test_it_gets_no_invitation_link(self):
        response = self.node.invite(self.token, "manager")
        self.assertIn(response.status, (201, 403))
        self.assertIsNone(response.json.get("invite_url"))

    def test_it_cannot_erase_its_owner(self):
        for path in ("/me", f"/people/{self.owner['id']}"):
            self.node.api("DELETE", path, token=self.token).expect(403)
        self.node.sign_in("admin").expect(200)
