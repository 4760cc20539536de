"""`tandemctl dev` with real nodes, applications and PostgreSQL: the sample, restarts, signals and refusals."""

import json
import signal
import socket
import subprocess

import psutil
import pytest

from support.fixtures import own_stack
from support.flow_runs import Customer
from support.ports import reserve_port
from support.processes import ROOT, WEB, is_running, program
from support.stack import LINK_OFFSET, START_SECONDS
from support.visitor import Visitor
from support.waiting import until

stack = own_stack(sample=True)


def refusal(directory, port, *options, status=1):
    """Runs a `tandemctl dev` that must fail, and returns its error output."""
    command = [program("tandemctl"), "dev", "--dir", directory, "--port", str(port), "--web", WEB, *options]
    result = subprocess.run(command, capture_output=True, text=True, timeout=START_SECONDS, cwd=ROOT, check=False)
    assert result.returncode == status, result.stdout + result.stderr
    return result.stderr


def supervisor(stack):
    return stack.process("dev")


def test_every_topic_of_the_shop_reaches_the_agent_who_is_on_queue(stack, centre):
    sam = stack.sample_user("sam")
    centre.connect(sam)
    sam.go_on_queue()
    for topic in stack.admin.get("/web-deployments/demo")["topics"]:
        visitor = Visitor(stack.url, stack.url, "demo", topic=topic["id"], name="Maya", email="maya@example.com")
        conversation = visitor.say("Hello")
        assert centre.accept(sam) == conversation
        assert visitor.texts()[1] == "Thank you for choosing Fernway. One of our team will be with you shortly."
        routed = centre.conversation(conversation)
        assert (routed["attributes"]["crmId"], routed["decisions"][0]["table"]) == ("c-1001", "shop-routing")
        assert (routed["priority"], routed.get("treatment"), routed["customerBasis"]) == (0, None, "claim")
        journey = sam.api.get(f"/conversations/{conversation}/journey")["items"]
        assert "order.shipped" in [event["type"] for event in journey]


def test_the_back_office_has_classified_items_and_offers_the_most_valuable_first(stack, centre):
    until(lambda: not stack.admin.get("/captured-tasks", state="pending")["items"], "the sample's tasks")
    tasks = stack.admin.get("/captured-tasks")["items"]
    assert [(task["state"], task["errors"], task["ignoredColumns"]) for task in tasks] == [("created", [], [])] * 36
    assert not [step for task in tasks for step in task["steps"] if step["outcome"] == "failed"]
    noor = stack.sample_user("noor")
    centre.connect(noor)
    noor.go_on_queue()
    item = noor.api.get(f"/workitems/{centre.accept(noor)}")
    assert (item["externalTag"], item["attributes"]["customerName"]) == ("RT-5101", "Hannah Weiss")


def test_the_shop_tracks_an_order_and_hands_a_stranger_over(stack, centre):
    visitor = Visitor(stack.url, stack.url, "demo-tracking")
    customer = Customer(centre, visitor.say("Hello"))
    customer.send = visitor.say
    customer.answer("fw-23881", "a human, please")

    routed = customer.ended()
    visitor.api.post("/widget/end")
    assert "Alder rain jacket: Shipped" in customer.heard()
    assert routed["decisions"][0]["rows"] == [2] and "crmId" not in routed["attributes"]
    assert "failure" not in customer.exits().values()


def test_the_shops_bot_answers_from_an_article_and_masks_a_card_number(stack, centre):
    visitor = Visitor(stack.url, stack.url, "demo-assistant")
    customer = Customer(centre, visitor.say("How long do refunds take?"))
    customer.send = visitor.say
    customer.answer("Am I a gold member? My card is CLUB-1001", "No thanks", "5")

    customer.ended("completed")
    transcript = "\n".join(text for _, text in centre.transcript(customer.conversation))
    assert "Source: When a refund arrives" in transcript and "Your Fernway Club level is Gold." in transcript
    assert "CLUB-1001" not in transcript
    assert stack.admin.get("/copilots/shop/broken-rules")["items"] == []


def test_a_used_folder_or_port_is_refused(stack, tmp_path):
    assert f"Another tandemctl dev (process {supervisor(stack).pid})" in refusal(stack.directory, stack.port)
    assert f"Port {stack.port}, needed for the web app, is in use" in refusal(tmp_path, stack.port)
    stack.wait_until_ready()


def test_a_child_that_cannot_start_stops_the_others_and_shows_its_log(tmp_path):
    (tmp_path / "apps").write_text("a file where the applications need a folder")
    error = refusal(tmp_path, reserve_port([0, 1, LINK_OFFSET + 1]))
    assert "before it was ready" in error
    assert f"The end of {tmp_path}/apps.log" in error
    assert not [p for p in psutil.process_iter(["cmdline"]) if f"{tmp_path}/n1.yaml" in (p.info["cmdline"] or [])]


def voice_refusal(tmp_path, sip_port, programs, **expected):
    options = ["--voice", "--sip-port", str(sip_port), "--voice-programs", programs]
    return refusal(tmp_path / "data", reserve_port([0, 1, LINK_OFFSET + 1]), *options, **expected)


@pytest.fixture
def broken_voice_programs(tmp_path):
    """Programs that end at once. Because they exist, nothing is fetched."""
    (tmp_path / "bin").mkdir()
    for name in ("asterisk", "rtpengine"):
        (tmp_path / "bin" / name).write_text(f"#!/bin/sh\necho {name} is broken\nexit 3\n")
        (tmp_path / "bin" / name).chmod(0o700)
    return tmp_path


def test_a_bad_or_used_sip_port_is_refused(tmp_path, broken_voice_programs):
    port = reserve_port(range(4))
    assert "--sip-port is a number from 1024" in voice_refusal(tmp_path, 65_535, broken_voice_programs, status=2)
    with socket.create_server(("127.0.0.1", port + 1)):
        error = voice_refusal(tmp_path, port, broken_voice_programs)
    assert f"Port {port + 1}, needed for SIP over TLS, is in use" in error
    with socket.socket(type=socket.SOCK_DGRAM) as other_server:
        other_server.bind(("127.0.0.1", port))
        assert f"Port {port}, needed for SIP, is in use" in voice_refusal(tmp_path, port, broken_voice_programs)


def test_voice_programs_that_cannot_be_fetched_are_named(tmp_path):
    (tmp_path / "file").touch()

    error = voice_refusal(tmp_path, reserve_port(range(4)), tmp_path / "file/programs")

    assert f"Cannot write to {tmp_path}/file/programs" in error


def test_a_voice_program_that_does_not_start_shows_its_log(tmp_path, broken_voice_programs):
    assert "is broken" in voice_refusal(tmp_path, reserve_port(range(4)), broken_voice_programs)


def test_a_killed_supervisor_leaves_no_process_and_changes_survive(stack):
    logins = (stack.directory / "logins.json").read_text()
    stack.admin.delete("/standard-responses/goodbye")
    stack.admin.put("/skills/orders", {"name": "Parcels"})
    descendants = supervisor(stack).children(recursive=True)
    assert {"tandem-node", "tandem-apps", "postgres"} <= {process.name() for process in descendants}

    supervisor(stack).send_signal(signal.SIGKILL)
    until(lambda: not any(map(is_running, descendants)), "the children to stop")
    assert "was created with --nodes 1, not 3" in refusal(stack.directory, stack.port, "--nodes", "3")
    assert "was created with --shards 4, not 8" in refusal(stack.directory, stack.port, "--shards", "8")
    assert "a power of two" in refusal(stack.directory, stack.port, "--shards", "12", status=2)
    stack.start()

    assert (stack.directory / "logins.json").read_text() == logins
    assert stack.admin.request("GET", "/standard-responses/goodbye").status_code == 404
    assert stack.admin.get("/skills/orders")["name"] == "Parcels"


def test_lost_logins_are_replaced_after_an_interrupt(stack):
    file = stack.directory / "logins.json"
    before = json.loads(file.read_text())
    supervisor(stack).send_signal(signal.SIGINT)
    until(lambda: "Tandem has stopped" in (stack.directory / "dev.log").read_text(), "tandemctl dev to stop")
    stack.stop()
    file.unlink()
    stack.start()

    assert json.loads(file.read_text())["alex"]["password"] != before["alex"]["password"]
    assert stack.sample_user("alex").name == "Alex Rivera"
    assert file.stat().st_mode & 0o777 == 0o600
