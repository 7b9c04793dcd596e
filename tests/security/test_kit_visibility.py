"""The questions of a live interview stay hidden from its candidate until they are asked."""

from node import NodeTest


class KitVisibility(NodeTest):
    def test_candidates_and_observers_cannot_read_planned_questions(self):
        node = self.node
        token = node.add_person(self.admin, "interviewer")["access_token"]
        others = [node.add_person(self.admin, role) for role in ("candidate", "observer")]
        kit = node.api("GET", "/kits/backend-engineer", token=token).expect(200)
        kit = {k: v for k, v in kit.items() if k not in ("built_in", "version", "created_at")}
        kit["id"] = "final-round"
        kit["questions"][0]["text"] = "Explain the Zebra incident of March?"
        node.api("POST", "/kits", kit, token).expect(201)
        body = {"kind": "live", "title": "Final round", "kit_id": "final-round"}
        interview = f"/interviews/{node.api('POST', '/interviews', body, token).expect(201)['id']}"
        member = {"email": "candidate@example.org", "part": "candidate"}
        node.api("POST", f"{interview}/members", member, token)
        node.api("GET", interview, token=others[0]["access_token"]).expect(200)

        self.assertIn(b"Zebra", node.api("GET", "/kits/final-round", token=token).body)
        for person in others:
            for path in (interview, "/kits", "/kits/final-round"):
                response = node.api("GET", path, token=person["access_token"])
                self.assertNotIn(b"Zebra", response.body, path)
