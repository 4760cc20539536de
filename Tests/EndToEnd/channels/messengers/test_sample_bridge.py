"""The sample bridge, run as its README shows."""

import contextlib
import json
import subprocess
import sys

import httpx

from support.api import refused
from support.channels import ChannelAgent
from support.flow_runs import publish_flow, step
from support.images import png
from support.ports import reserve_port
from support.processes import ROOT
from support.providers.open_messaging import OpenMessaging
from support.receiver import new_secret
from support.waiting import until


@contextlib.contextmanager
def terminal(account, port, folder):
    """Yields a function that types a line, and one that waits for a text and returns all output."""
    webhook, log = account.status()["webhookUrl"], folder / "output"
    command = [sys.executable, "-B", ROOT / "samples/messaging-bridge/terminal.py", webhook, f"--port={port}"]
    command.append(f"--database={folder / 'ids'}")

    def wait_for(text):
        return until(lambda: text in log.read_text() and log.read_text(), text)

    options = {"env": {"TANDEM_SECRET": account.secret}, "stdin": subprocess.PIPE, "text": True}
    with log.open("w") as output, subprocess.Popen(command, stdout=output, **options) as process:
        wait_for("Connected.")
        yield lambda line: print(line, file=process.stdin, flush=True), wait_for
    assert process.returncode == 0


def test_a_customer_at_the_terminal_talks_to_a_flow_and_an_agent(centre, tmp_path):
    queue, port = centre.queue(), reserve_port()
    menu = step("menu", "menu", text="Topic?", options=[{"label": "Orders"}, {"label": "Billing"}], invalid="agent")
    flow = publish_flow(centre, menu, step("agent", "transfer", queue=queue))
    agent = ChannelAgent(centre, queue)
    (tmp_path / "bill.png").write_bytes(png(1))
    with OpenMessaging(centre) as account:
        account.connect(queue, {"flow": flow}, url=f"http://127.0.0.1:{port}", content={"quickReplies": 9})
        with terminal(account, port, tmp_path) as (enter, wait_for):
            assert centre.admin.post(f"{account.path}/test")["succeeded"]
            enter("Hello")
            wait_for("[2] Billing")
            enter("2")
            agent.accept()
            assert agent.messages()[2]["choice"]["label"] == "Billing"
            number = agent.reply("Grüße! Which bill?")
            wait_for("Agent: Grüße! Which bill?")
            enter(f"/file {tmp_path}/missing.png")
            wait_for("Not sent")
            enter("/stop")
            enter(f"/file {tmp_path}/bill.png")
            assert until(lambda: agent.messages()[-1]["attachments"], "the file")[0]["name"] == "bill.png"
            agent.expect_delivery(number, "read")
            assert "opted out" in refused(agent.try_reply("Thanks"), 422)["detail"]


def test_it_checks_signatures_and_ignores_a_repetition_after_a_restart(centre, tmp_path):
    port = reserve_port()

    def post(text, to="maria", **signing):
        event = {"type": "message", "id": text, "to": {"id": to}, "text": text, "automatic": False}
        body = json.dumps(event | {"files": [], "quickReplies": []})
        headers = account.headers(body, **signing)
        return httpx.post(f"http://127.0.0.1:{port}", content=body, headers=headers, trust_env=False).status_code

    with OpenMessaging(centre) as account:
        account.connect(centre.queue())
        with terminal(account, port, tmp_path):
            assert post("One") == 200
        with terminal(account, port, tmp_path) as (_, wait_for):
            assert [post("Two", secret=new_secret()), post("Two", age=400), post("Two", to="bob")] == [401, 401, 422]
            assert [post("One"), post("Two")] == [200, 200]
            assert wait_for("Two").splitlines()[1:] == ["Agent: Two"]
