#!/usr/bin/env python3
"""Does what a person's browser does on a node that was installed: signs in, brings a CV, practises, reads the report.

    practice.py URL AUTHORITY E-MAIL PASSWORD [CV]

Connects to this machine, whatever name the URL has, and trusts the authority in that file alone. It prints one line
about the report.
"""

import http.client
import json
import re
import socket
import ssl
import sys
import time
import urllib.parse
import uuid

ANSWERS = [
    "The nightly export of our stock took four hours and the shops opened with old figures. I measured it first: most "
    "of the time went into one query for each article. I put them into one, and it took eleven minutes from then on.",
    "A colleague wanted to write the service anew. I asked for two weeks to find out what made it slow, and we agreed "
    "on a figure that would decide. It was one missing index, so we kept the service.",
]
# A report is made after the end, by a job of the node.
REPORT_SECONDS = 60
# Includes loading the content model, if one is installed.
FEEDBACK_SECONDS = 300


class Browser:
    """One person's way to the node."""

    def __init__(self, url, authority):
        place = urllib.parse.urlsplit(url)
        self.name, self.port = place.hostname, place.port or 443
        self.tls = ssl.create_default_context(cafile=authority)
        self.token = None

    def ask(self, method, path, body=None, kind="application/json"):
        """The status and the document that a request gets."""
        raw = socket.create_connection(("127.0.0.1", self.port), timeout=30)
        connection = http.client.HTTPConnection(self.name, self.port)
        connection.sock = self.tls.wrap_socket(raw, server_hostname=self.name)
        headers = {"Content-Type": kind}
        if self.token:
            headers["Authorization"] = f"Bearer {self.token}"
        sent = json.dumps(body).encode() if isinstance(body, dict) else body
        connection.request(method, path, sent, headers)
        answer = connection.getresponse()
        text = answer.read()
        connection.close()
        is_json = "json" in answer.getheader("Content-Type", "")
        return answer.status, json.loads(text) if is_json else text

    def get(self, method, path, body=None, kind="application/json"):
        """The document of a request that has to be granted."""
        status, document = self.ask(method, path, body, kind)
        if status >= 300:
            sys.exit(f"{method} {path}: {status} {document}")
        return document

    def sign_in(self, email: str, password: str) -> None:
        """Authenticates the requests that follow."""
        login = self.get("POST", "/api/v1/auth/login", {"email": email, "password": password})
        self.token = login["access_token"]


def open_app(browser: Browser) -> None:
    """Loads the web app and the handbook, which a build with GREENROOM_UI=skip lacks."""
    page = browser.get("GET", "/")
    assets = re.findall(r'"(/assets/[^"]+)"', page.decode())
    if not any(path.endswith(".js") for path in assets):
        sys.exit("the binary has no web app")
    for path in [*assets, "/help/install"]:
        if browser.get("GET", path) in (b"", page):
            sys.exit(f"the binary does not have {path}")


def upload(browser, path):
    """Sends a CV, which the node reads in a process with bounds of its own."""
    edge = uuid.uuid4().hex
    with open(path, "rb") as file:
        content = file.read()
    head = f'--{edge}\r\nContent-Disposition: form-data; name="file"; filename="cv.pdf"\r\n\r\n'
    body = head.encode() + content + f"\r\n--{edge}--\r\n".encode()
    return browser.get("POST", "/api/v1/me/cv", body, f"multipart/form-data; boundary={edge}")


def practise(browser):
    """One practice to its end, and its report."""
    made = browser.get("POST", "/api/v1/interviews", {"kind": "practice", "kit_id": "backend-engineer"})
    at = f"/api/v1/interviews/{made['id']}"
    browser.get("POST", f"{at}/start", {})
    for answer in ANSWERS:
        events = browser.get("GET", f"{at}/events?after=0")["items"]
        asked = [event for event in events if event["kind"] == "question.asked"][-1]
        question = asked["data"]["question_id"]
        browser.get("POST", f"{at}/answers", {"question_id": question, "text": answer})
    browser.get("POST", f"{at}/finish", {})
    deadline = time.monotonic() + REPORT_SECONDS
    while True:
        status, report = browser.ask("GET", f"{at}/report")
        if status == 200:
            return report
        if time.monotonic() > deadline:
            sys.exit(f"no report: {status} {report}")
        time.sleep(0.1)


def feedback(browser: Browser, report: dict) -> None:
    """Waits until the practice of this report has feedback on every answer."""
    deadline = time.monotonic() + FEEDBACK_SECONDS
    while True:
        review = browser.get("GET", f"/api/v1/interviews/{report['interview_id']}/review")
        answers = review["answers"]
        if not any(answer["pending"] for answer in answers):
            break
        if time.monotonic() > deadline:
            sys.exit(f"the feedback is still pending: {review}")
        time.sleep(0.5)
    if not answers or not all(answer["feedback"]["next"]["text"] for answer in answers):
        sys.exit(f"no feedback: {review}")


def main():
    """Reads the command line and does all of it."""
    if len(sys.argv) < 5:
        sys.exit(__doc__)
    url, authority, email, password, *cv = sys.argv[1:]
    browser = Browser(url, authority)
    browser.sign_in(email, password)
    for path in cv:
        print(f"CV: {upload(browser, path)['characters']} characters")
    report = practise(browser)
    print(f"report: {json.dumps(report)[:200]}")


if __name__ == "__main__":
    main()
