"""A test's own trunks, numbers and phones on a stack with voice."""

import contextlib
import secrets
from dataclasses import dataclass

import pytest

from support.stack import VOICE_PROGRAMS
from support.telephony import tones
from support.telephony.carrier import Carrier
from support.telephony.phone import Phone
from support.telephony.tones import Tone
from support.users import User
from support.waiting import until, until_equal

PHONE_PASSWORD = "a-long-phone-password"


def require_asterisk():
    if not all((VOICE_PROGRAMS / "bin" / name).exists() for name in ("asterisk", "rtpengine")):
        pytest.fail("Asterisk is not installed; run `Scripts/setup voice`")


@dataclass
class Colleague:
    """A user with a desk phone."""

    user: User
    phone: Phone

    @property
    def id(self):
        return self.user.id

    @property
    def api(self):
        return self.user.api

    def call(self):
        """Waits for the user's call, as the desktop sees it."""
        return until(lambda: self.api.get("/phone")["calls"], f"a call of {self.user.name}")[0]

    def command(self, action, **fields):
        self.api.post(f"/phone/calls/{self.call()['id']}/commands", {"action": action, **fields})

    def wait_for(self, field, value):
        until_equal(lambda: self.call().get(field), value)

    def wait_notice(self, text):
        """Waits until the user's phone shows this message about a failed call."""
        until_equal(lambda: self.api.get("/phone").get("notice", {}).get("text"), text)

    def go_on_queue(self):
        self.api.put(f"/agents/{self.id}/presence", {"presence": "available", "onQueue": True})

    def accept_callback(self):
        """Accepts the next offer in the desktop, and returns the id of its conversation."""
        offer = until(lambda: self.api.get(f"/agents/{self.id}/offers")["items"], "an offer")[0]
        self.api.post(f"/offers/{offer['offerId']}/accept")
        return offer["conversation"]

    def answer(self):
        """Picks up the ringing phone, and returns the id of the conversation."""
        self.phone.answer()
        return until(lambda: self.call().get("conversation"), "the call's conversation")


class Calls:
    def __init__(self, centre):
        self.centre = centre
        self.stack = centre.stack
        # The start of all of the test's outside numbers.
        self.prefix = f"+49301{secrets.randbelow(10**5):05}"
        self._count = 0
        self._carrier = None
        self._cleanup = contextlib.ExitStack()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self._cleanup.close()

    def enter(self, party):
        """Starts a phone or a carrier, and stops it at the end of the test."""
        return self._cleanup.enter_context(party)

    def outside_number(self):
        self._count += 1
        return f"{self.prefix}{self._count:03}"

    def health(self, kind, id):
        return next((peer for peer in self.centre.admin.get("/telephony/health")[kind] if peer["id"] == id), {})

    def alert(self, key, user=None):
        """Waits for an unresolved alert whose key starts like this."""
        api = user.api if user else self.centre.admin

        def find():
            return [one for one in api.get("/alerts", state="open", limit=500)["items"] if one["key"].startswith(key)]

        return until(find, f"the alert {key}")[0]

    def wait_until_loaded(self, kind, id):
        until(lambda: self.health(kind, id).get("isLoaded"), f"Asterisk to load {id}")

    def trunk(self, name="Carrier", *, tone=Tone.CALLER, response=200, **fields):
        """Returns a running carrier, whose `trunk` is the id of its trunk."""
        return self.trunk_to(Carrier(self.stack.sip_port, tone=tone, response=response), name, **fields)

    def trunk_to(self, carrier, name, **fields):
        """Starts any peer as the far end of a new trunk, and returns it."""
        self.enter(carrier)
        peer = {"host": carrier.address, "port": carrier.port, "addresses": [carrier.address]}
        defaults = {"transport": "udp", "authentication": "address", "checksHealth": False, "codecs": ["ulaw"]}
        carrier.trunk = self.centre.create("trunks", name, **peer | defaults | fields)
        self.wait_until_loaded("trunks", carrier.trunk)
        return carrier

    @property
    def carrier(self):
        """The carrier of the test's callers. It does not encrypt, so it is declared private, for payments."""
        self._carrier = self._carrier or self.trunk(isPrivate=True)
        return self._carrier

    @carrier.setter
    def carrier(self, carrier):
        self._carrier = carrier

    def route(self, *carriers, name="Outside", pattern=None):
        """Allows calls to the test's outside numbers."""
        plan = self.centre.create("number-plans", name, pattern=pattern or rf"\{self.prefix}\d+")
        return self.centre.create("outbound-routes", name, plans=[plan], trunks=[one.trunk for one in carriers])

    def number(self, name="Hotline", **fields):
        """Assigns a number, and returns it."""
        fields = {"number": f"+49401{secrets.randbelow(10**8):08}", "division": self.centre.division} | fields
        self.centre.create("phone-numbers", name, **fields)
        return fields["number"]

    def extension(self, colleague, **fields):
        """Assigns an extension to a user, and returns it."""
        number = str(10**7 + secrets.randbelow(9 * 10**7))
        return self.number(f"Extension of {colleague.user.name}", number=number, user=colleague.id, **fields)

    def queue(self, name="Support", calls=None, **fields):
        """Creates a queue for calls. `calls` are its call settings."""
        callback = {"enabled": True, "allowedNumbers": [self.prefix]}
        defaults = {"mediaTypes": ["voice"], "alertSeconds": {"voice": 60, "callback": 60}}
        queue = self.centre.queue(name, **defaults | {"callback": callback} | fields)
        if calls is not None:
            self.centre.create("voice-queues", name, queue=queue, division=self.centre.division, **calls)
        return queue

    def prompt(self, text, tone=Tone.PROMPT, seconds=0.4, **fields):
        """Makes calls play a short tone in place of a text. Without a text, the prompt is for music."""
        self._count += 1
        fields = {"text": text, "division": self.centre.division} | fields
        id = self.centre.create("voice-prompts", f"Prompt {self._count}", **fields)
        self.centre.admin.call("PUT", f"/voice-prompts/{id}/audio", content=tones.wav_of(tones.tone(tone, seconds)))
        return id

    def phone_account(self, user, **fields):
        """Creates a desk phone's document, and returns its id."""
        fields = {"user": user.id, "password": PHONE_PASSWORD, "transport": "udp"} | fields
        id = self.centre.create("desk-phones", user.name, **fields)
        self.wait_until_loaded("phones", id)
        return id

    def desk_phone(self, user, tone, transfers=False, **options):
        id = self.phone_account(user, **{"acceptsTransfers": True} if transfers else {})
        phone = self.enter(Phone(self.stack.sip_port, id, PHONE_PASSWORD, tone=tone, **options))
        assert phone.registration == 200
        until(lambda: self.health("phones", id)["state"] == "online", "the phone to be online")
        return Colleague(user, phone)

    def agent(self, name, *queues, tone=Tone.AGENT, on_queue=True, auto_answer=False, transfers=False, **fields):
        """Creates an agent with a desk phone and an open desktop."""
        agent = self.desk_phone(self.centre.agent(name, *queues, **fields), tone, transfers, auto_answer=auto_answer)
        self.centre.connect(agent.user)
        if on_queue:
            agent.go_on_queue()
        return agent

    def call(self, number, caller=None, **options):
        """Calls one of the centre's numbers from outside."""
        return self.carrier.call(caller or self.outside_number(), number, **options)

    def connect(self, number, agent, **options):
        """Places a call that the agent answers. Returns the call and its conversation once both hear each other."""
        call = self.call(number, **options)
        conversation = agent.answer()
        tones.wait_all_hear((call, {agent.phone.tone}), (agent.phone, {Tone.CALLER}))
        return call, conversation

    def wait_queued(self, call):
        """Waits until a call from outside is in a queue, and returns its conversation."""
        id = self.conversation_of(call)
        self.centre.wait_for_state(id, "waiting")
        return self.centre.conversation(id)

    def recordings(self, conversation):
        """Waits for a conversation's first recording, and returns them all."""
        return until(lambda: self.centre.admin.get(f"/conversations/{conversation}/recordings")["items"], "a recording")

    def conversation_of(self, call):
        """Waits for the conversation of a call from outside, and returns its id."""

        def find():
            items = self.centre.integration.get("/conversations", limit=200)["items"]
            return next((one["id"] for one in items if one.get("customer", {}).get("phone") == call.caller), None)

        return until(find, f"the conversation of {call.caller}")
