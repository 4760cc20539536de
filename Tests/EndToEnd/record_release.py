"""Records what a release stores and offers, for Tests/Released. Run it on the release's programs and sources.

interface   migrations.txt and sdk.txt
calls       an installation with calls, social posts, SMPP, single sign-on and report roll-ups
"""

import argparse
import contextlib
import json
import subprocess
import time
from datetime import UTC, datetime, timedelta
from pathlib import Path

import httpx

from support.accounts import SignOn
from support.backups import run_backup
from support.calls import Calls
from support.centre import Centre
from support.channels import ChannelAgent
from support.feed import postgres_client
from support.identity_provider import IdentityProvider
from support.listening import Listening
from support.migrations import applied_migrations
from support.ports import reserve_fixed_port
from support.postgres import frozen
from support.providers.mastodon import Mastodon
from support.providers.smpp import Smsc
from support.recordings import recordings
from support.released import FixedPortStack, response_to
from support.report_api import wait_for_roll_ups, wait_for_totals
from support.sdk_surface import sdk_surface
from support.stack import Stack
from support.telephony.tones import Tone
from support.waiting import until, until_equal

# Below the ports that tests choose at random.
PORT, SMPP_PORT, SOCIAL_PORT, SIGN_ON_PORT = 17300, 17310, 17311, 17312
ROLL_UP_MINUTES = 20
LISTS = "trunks phone-numbers desk-phones voice-prompts smpp-numbers mastodon-accounts identity-providers social-topics"
STORED = "data applications.sql apps/files apps/secret.key backup voice/calls voice/spool asterisk.json"


class Recorder(contextlib.ExitStack):
    """Uses an installation. `paths` collects the responses that must last, and `state` the work that must continue."""

    def __init__(self, stack):
        super().__init__()
        self.stack = stack
        self.centre = self.enter_context(Centre(stack, stack.url))
        self.centre.division = "shop"
        self.calls = self.enter_context(Calls(self.centre))
        self.paths = [f"/{kind}" for kind in LISTS.split()]
        self.state = {"port": PORT, "division": self.centre.division}

    def remember(self, conversation, *parts):
        self.paths += [f"/conversations/{conversation}{part}" for part in ("", *parts)]
        self.paths.append(f"/reports/interactions/{conversation}")

    def call(self, name):
        """Returns a recorded call with a new agent, and its description."""
        queue = self.calls.queue(f"Calls of {name}")
        agent = self.calls.agent(name, queue)
        number = self.calls.number(f"Line of {name}", queue=queue, recording="announce")
        call, conversation = self.calls.connect(number, agent)
        return call, {"conversation": conversation, "agent": agent.id, "number": number, "caller": call.caller}

    def finished_call(self):
        self.calls.prompt("This call may be recorded.")
        call, facts = self.call("Ann")
        call.hang_up()
        [recording] = recordings(self.stack.admin, facts["conversation"], 1)
        assert recording.tones() == [{Tone.CALLER}, {Tone.AGENT}]
        self.remember(facts["conversation"], "/calls", "/recordings")
        self.paths += [recording.path, "/call-details"]
        self.state["trunk"] = self.calls.carrier.trunk

    def finished_exchange(self, provider, write):
        """Connects an account, and plays a message and its reply. Returns the account's description."""
        queue = self.centre.queue(provider.name)
        provider.connect(queue)
        agent = ChannelAgent(self.centre, queue, name=f"{provider.name} agent")
        write(provider.new_customer(), "I love my brandX kettle")
        self.remember(agent.accept(), "/messages", "/channel")
        agent.expect_delivery(agent.reply("Thank you!"), "sent", "delivered")
        agent.end()
        agent.user.go_off_queue()
        return {"port": provider.fixed_port, "queue": queue, "customer": provider.new_customer()}

    def finished_messages(self):
        Listening(self.centre).topic("Brand", "brandX")
        self.smsc = self.enter_context(Smsc(self.centre, "SMS", reserve_fixed_port(SMPP_PORT)))
        self.network = self.enter_context(Mastodon(self.centre, "Social", reserve_fixed_port(SOCIAL_PORT)))
        self.state["sms"] = self.finished_exchange(self.smsc, self.smsc.write) | {"number": self.smsc.number}
        self.state["social"] = self.finished_exchange(self.network, self.network.post)

    def sign_on(self):
        provider = self.enter_context(IdentityProvider(reserve_fixed_port(SIGN_ON_PORT)))
        sign_on = SignOn(self.centre, provider)
        user = sign_on.sign_in().get("/session")["user"]["id"]
        self.paths.append(f"/users/{user}")
        self.state["signOn"] = {"port": SIGN_ON_PORT, "provider": sign_on.id, "user": user, "claims": sign_on.person}

    def roll_ups(self):
        """Lets the quarter-hour of the finished work pass, and records its reports."""
        wait_for_totals(self.stack.admin, "queues", answered=3)
        end = datetime.fromtimestamp((time.time() // 900 + 1) * 900, UTC)
        self.stack.advance(minutes=ROLL_UP_MINUTES)
        self.state["testClockSeconds"] = 60 * ROLL_UP_MINUTES
        wait_for_roll_ups(self.stack)
        period = {"from": (end - timedelta(hours=1)).isoformat(), "to": end.isoformat()}
        queries = [{"view": view} | period for view in ("queues", "agents", "channels", "callDetails")]
        self.state["reports"] = [{"query": q, "result": self.stack.admin.post("/reports/query", q)} for q in queries]

    def waiting_messages(self):
        sms, social = self.state["sms"], self.state["social"]
        sms["text"] = " ".join(["My kettle leaks."] * 12)
        self.smsc.deliver(sms["customer"], **self.smsc.segments(sms["text"])[0])
        self.smsc.settle()
        self.network.post(social["customer"], "My brandX kettle is awful", age=-60 * ROLL_UP_MINUTES)
        social["conversation"] = self.centre.conversations(social["queue"], 2)[1]
        until_equal(lambda: len(Listening(self.centre).posts()), 2)
        self.network.wait_for_poll()
        social["posts"] = [vars(post) for post in self.network.posts.values()]
        social["listed"] = Listening(self.centre).posts()

    def crash(self, folder):
        """Kills the installation during one call, and before it has stored the recording and detail of another."""
        stack, directory = self.stack, self.stack.directory
        (directory / "backup").mkdir()
        run_backup(stack, directory / "backup", "create", "full", "--keys", "keys.jsonl")
        for path in self.paths:
            stack.admin.request("GET", path).raise_for_status()
        write_json(folder / "answers.json", {path: response_to(stack.admin, path) for path in self.paths})
        ending, self.state["unstoredCall"] = self.call("Bob")
        _, self.state["liveCall"] = self.call("Cleo")
        until(lambda: all(file.stat().st_size for file in directory.glob("voice/spool/*/*.ulaw")), "audio on disk")
        dump = postgres_client(stack, "pg_dump").replace(str(directory), "/var/lib/tandem")
        (directory / "applications.sql").write_text(dump)
        [server] = [child for child in stack.process("apps").children() if child.name() == "postgres"]
        with contextlib.ExitStack() as outage:
            with frozen(server):
                ending.hang_up()
                until_equal(lambda: len(list(directory.glob("voice/calls/*"))), 1)
                outage.enter_context(stack.without("apps"))
                stack.kill("n1")
            write_json(directory / "asterisk.json", {kind: self.asterisk(kind) for kind in ("channels", "bridges")})
            with frozen(stack.process("asterisk")):
                subprocess.run(["tar", "cJf", folder / "stored.tar.xz", *STORED.split()], cwd=directory, check=True)
            write_json(folder / "state.json", self.state | {"clock": int(time.time()) + 60 * ROLL_UP_MINUTES + 1})

    def asterisk(self, kind):
        settings = self.stack.directory / "voice/etc"
        port = (settings / "http.conf").read_text().partition("bindport=")[2].split()[0]
        login = ("tandem", (settings / "ari.secret").read_text())
        listed = httpx.get(f"http://127.0.0.1:{port}/ari/{kind}", auth=login, trust_env=False).raise_for_status()
        return {each["id"]: each for each in listed.json()}


def write_json(file, value):
    file.write_text(json.dumps(value, indent=1) + "\n")


def record_calls(folder):
    with FixedPortStack(PORT, voice=True, test_clock=True) as stack, Recorder(stack) as recorder:
        recorder.sign_on()
        recorder.finished_call()
        recorder.finished_messages()
        recorder.roll_ups()
        recorder.waiting_messages()
        recorder.crash(folder)


def record_interface(folder):
    with Stack() as stack:
        (folder / "migrations.txt").write_text("\n".join(applied_migrations(stack)) + "\n")
    (folder / "sdk.txt").write_text("\n".join(sdk_surface()) + "\n")


if __name__ == "__main__":
    parts = {"interface": record_interface, "calls": record_calls}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("part", choices=parts)
    parser.add_argument("folder", type=Path)
    options = parser.parse_args()
    options.folder.mkdir(exist_ok=True)
    parts[options.part](options.folder.absolute())
