"""Voice campaigns with their carrier and agents."""

import collections
import time
from datetime import UTC, datetime
from functools import cached_property

from support.telephony.tones import Tone, speech
from support.waiting import until

BUSY = 486
NOT_FOUND = 404
OPT_OUT_OFFER = "Press 9 to opt out of future calls."
GREETING = "You have reached the mailbox of Ann Lee. I cannot take your call. Please leave a message after the tone."
AT_ONCE = {"retryMinutes": dict.fromkeys(["noAnswer", "busy", "failed", "machine", "abandoned"], 0)}


def zone_at(hour, now=None):
    """Returns a time zone in which it is this hour of the day."""
    offset = (hour - (now or datetime.now(UTC)).hour + 12) % 24 - 12
    # These names have the opposite sign.
    return f"Etc/GMT{-offset:+}"


class Dialer:
    """The carrier treats a number as `responses` says, and any other as `response` does: by default it is busy."""

    def __init__(self, calls, outbound):
        self.calls, self.outbound, self.centre = calls, outbound, calls.centre
        self.response = BUSY
        self.responses = {}
        # The most calls that were ringing or connected at once.
        self.peak = 0
        self.dialled_at = {}
        self.carrier = calls.trunk("Outside", response=self._respond)
        calls.route(self.carrier)

    def _respond(self, call):
        self.peak = max(self.peak, 1 + len(self.open_calls()))
        self.dialled_at[call.called] = time.time()
        return self.responses.get(call.called, self.response)

    @cached_property
    def queue(self):
        return self.calls.queue()

    def agent(self, name, **fields):
        """Creates an agent of `queue`, by default with a phone that answers by itself."""
        return self.calls.agent(name, self.queue, **{"auto_answer": True} | fields)

    def numbers(self, count, response=None):
        numbers = [self.calls.outside_number() for _ in range(count)]
        if response:
            self.responses |= dict.fromkeys(numbers, response)
        return numbers

    def campaign(self, contacts, mode="agentless", dialing=None, name="Renewals", **fields):
        """Creates or replaces a campaign, by default with one attempt each. `contacts` can be a list's id."""
        contact_list = contacts if isinstance(contacts, str) else self.outbound.contact_list(contacts, name)
        defaults = {"limits": {"perContact": 1}} | ({} if mode == "agentless" else {"queue": self.queue})
        return self.outbound.calling(contact_list, mode, dialing, name, **defaults | fields)

    def dialled(self):
        """Returns the numbers of all calls that have reached the carrier, in order."""
        return [call.called for call in self.carrier.received]

    def open_calls(self):
        return [call for call in self.carrier.received if not call.has_ended()]

    def call_to(self, number):
        """Waits for the first call to the number."""
        return until(lambda: [one for one in self.carrier.received if one.called == number], f"a call to {number}")[0]

    def answer_with(self, number, words):
        """Answers the call that rings at the number, and speaks at once."""
        call = self.call_to(number)
        call.say(speech(words))
        return call.answer()

    def wait_open(self, count):
        return until(lambda: len(calls := self.open_calls()) == count and calls, f"{count} calls at once")

    def wait_round(self):
        """Waits until the dialer has looked at all running campaigns again, to show that it has started nothing.

        The later event is that it skips the only contact of a new campaign, which it serves last.
        """
        [number] = self.numbers(1)
        lists = [self.outbound.do_not_contact("Witnesses", number)]
        witness = self.campaign([number], dialing={"priority": 1}, name=f"Witness {number}", doNotContactLists=lists)
        witness.start().wait_results(doNotContact=1)

    def assert_each_attempt_was_dialled_once(self, campaign, numbers, attempts):
        """An attempt with an unknown result may have been interrupted just before it left."""
        dialled = collections.Counter(self.dialled())
        results = {number: [] for number in numbers}
        for attempt in campaign.attempts():
            if attempt["placed"]:
                results[attempt["address"]].append(attempt["result"])
        assert set(dialled) == set(numbers)
        for number, own in results.items():
            assert len(own) == attempts, (number, own)
            assert attempts - own.count("unknown") <= dialled[number] <= attempts, (number, own, dialled[number])

    def talk(self, call):
        """Waits until the customer hears an agent, and hangs up."""
        call.wait_connected().wait_hears({Tone.AGENT})
        call.hang_up()

    def talk_until(self, condition, what):
        """Hangs up each call in which the customer hears an agent, until the condition holds."""

        def check():
            for call in self.open_calls():
                if call.status == 200 and Tone.AGENT in call.hears():
                    call.hang_up()
            return condition()

        until(check, what, seconds=180)

    def preview(self, agent):
        """Waits for the agent's preview."""

        def find():
            for work in agent.api.get(f"/agents/{agent.id}")["inHand"]:
                response = agent.api.request("GET", f"/conversations/{work['conversation']}/campaign")
                if work["state"] == "connected" and response.is_success and response.json()["isPreview"]:
                    return Preview(agent, work["conversation"], response.json())
            return None

        return until(find, f"a preview for {agent.user.name}")


class Preview:
    def __init__(self, agent, conversation, view):
        self.agent, self.conversation, self.view = agent, conversation, view
        self.path = f"/conversations/{conversation}"
        self.number = view["attempt"]["address"]

    def dial(self):
        self.agent.api.post("/phone/calls", {"conversation": self.conversation})
        return self

    def skip(self):
        self.agent.api.post(f"{self.path}/end")
