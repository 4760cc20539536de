"""Adds new callers, a campaign and agents with phones to the traffic."""

import contextlib
import logging
import threading
import time
from collections.abc import Iterator

from drill.call_ledger import CAMPAIGN_CHANNELS
from drill.carriers import CAMPAIGN, OWN_NUMBER, PLAIN, RESCUING, Carriers, contact_number
from drill.client import GIVE_UP_SECONDS, RETRY_SECONDS, Client, Unavailable
from drill.installation import VoiceAccess
from drill.ledger import Kind
from drill.phone_agents import BrowserPhone, PhoneAgent, desk_phone
from drill.traffic import POLL_SECONDS, Traffic
from support.telephony import tones
from support.telephony.carrier import Call
from support.telephony.tones import Tone

NEW_CALLS = "new-calls"
# Each agent's queue has the agent's name. The spare agent is in all of them but the bystander's.
FIRST, SECOND, BROWSER, BYSTANDER, SPARE = "first", "second", "browser", "bystander", "spare"
AGENT_TONES = {
    FIRST: Tone.COLLEAGUE,
    SECOND: Tone.SUPERVISOR,
    BROWSER: Tone.AGENT,
    BYSTANDER: Tone.PHONE,
    SPARE: Tone.MUSIC,
}
NUMBERS = {queue: f"+4940100000{index}" for index, queue in enumerate([NEW_CALLS, FIRST, SECOND, BROWSER, BYSTANDER])}
MESSAGE = "Hello."
# The text that each tone replaces, and its seconds. The message outlasts a contact's call.
PROMPTS = {"music": (None, 5), "notice": ("This call may be recorded.", 0.4), "message": (MESSAGE, 15)}
# A caller dials again after so long without an answer, or with silence after it.
RINGING_SECONDS, SILENT_SECONDS = 10, 3
# A campaign pauses when five calls in a row find the trunk full, so fewer contacts than that may wait.
WAITING_CONTACTS = 4
# A contact whose attempt was interrupted is never dialled, and stops counting as waiting.
WAITING_SECONDS = 120
LISTEN_SECONDS = 0.2
ANSWER_POLL_SECONDS = 0.05


class VoiceTraffic(Traffic):
    kinds = tuple(Kind)

    def __init__(self, admin: Client, access: VoiceAccess) -> None:
        super().__init__(admin)
        self.carriers = Carriers(admin, access)
        self.phone_agents: dict[str, PhoneAgent] = {}
        # The key of each new caller, by the number of the call that was served.
        self.served_callers: dict[str, str] = {}
        self._access = access
        self._parties = contextlib.ExitStack()
        self._has_stopped = threading.Event()

    @contextlib.contextmanager
    def running(self, own_address: str) -> Iterator[None]:
        with self._parties, super().running(own_address):
            yield

    def call_until_heard(
        self, trunk: str, queue: str, tone: Tone | None = None, silent_seconds: float = SILENT_SECONDS
    ) -> Call:
        """Calls a queue, and again from another number, until its music plays."""
        deadline = time.monotonic() + GIVE_UP_SECONDS
        while (start := time.monotonic()) < deadline:
            call = self.carriers.call(trunk, NUMBERS[queue], tone)
            if _hears_music(call, silent_seconds):
                return call
            if call.status == 200:
                # On a slow computer, the abandoned calls would keep each further one from being served in time.
                silent_seconds += SILENT_SECONDS
            logging.debug("%r got no music in %.1f s", call, time.monotonic() - start)
            self.carriers.hang_up(call)
            time.sleep(max(0, start + RETRY_SECONDS - time.monotonic()))
        raise Unavailable(f"No call was served for {GIVE_UP_SECONDS} s")

    def _configure(self, smtp: dict[str, object]) -> None:
        super()._configure(smtp)
        for name, (text, seconds) in PROMPTS.items():
            self._create("voice-prompts", name, text=text)
            audio = tones.tone(Tone.PROMPT if text else Tone.MUSIC, seconds)
            self.admin.call("PUT", f"/voice-prompts/{name}/audio", tones.wav_of(audio))
        self._create("queues", NEW_CALLS)
        self.phone_agents.update({name: PhoneAgent(self.admin, name, tone) for name, tone in AGENT_TONES.items()})
        for queue, number in NUMBERS.items():
            self._create("voice-queues", queue, queue=queue, music="music")
            recording = "off" if queue == NEW_CALLS else "announce"
            self._create("phone-numbers", queue, number=number, queue=queue, recording=recording)
        for queue in (FIRST, SECOND, BROWSER):
            self.admin.call("PUT", f"/queues/{queue}/members/{SPARE}", {})
        self._parties.enter_context(self.carriers).start()
        for name, agent in self.phone_agents.items():
            phone = (
                BrowserPhone(agent, self._access) if name == BROWSER else desk_phone(self.admin, agent, self._access)
            )
            self._parties.enter_context(phone)

        columns = [{"name": "id", "type": "key"}, {"name": "phone", "type": "phone"}]
        self._create("contact-lists", CAMPAIGN, columns=columns)
        # The campaign asks for more lines than its trunk has.
        dialing = {"mode": "agentless", "lines": 2 * CAMPAIGN_CHANNELS, "message": MESSAGE, "detectsMachines": False}
        settings = {"list": CAMPAIGN, "alwaysRunning": True, "anyHour": True, "limits": {"perContact": 1}}
        self._create("campaigns", CAMPAIGN, dialing=dialing | {"callerId": OWN_NUMBER}, **settings)
        self.admin.call("POST", f"/campaigns/{CAMPAIGN}/start", {})

    def _start(self) -> None:
        super()._start()
        for name, agent in self.phone_agents.items():
            if name != BROWSER:
                self._connect(agent)
            self.repeat(agent.work, POLL_SECONDS, self._done)
        # The last contacts must still hang up while the run is read back.
        self._parties.callback(self.repeat(self._advance, LISTEN_SECONDS, self._has_stopped).join)
        self._parties.callback(self._has_stopped.set)
        self._write(Kind.NEW_CALL, 1, self._call)
        self._write(Kind.CONTACT, 2, self._add_contact, self._has_room_for_contact)

    def _advance(self) -> None:
        self.carriers.advance()
        for dial in self.carriers.dials:
            self._mark_delivered(dial.key)

    def _call(self, key: str) -> None:
        call = self.call_until_heard([PLAIN, RESCUING][len(self.served_callers) % 2], NEW_CALLS)
        self.served_callers[call.caller] = key
        self.carriers.hang_up(call)

    def _has_room_for_contact(self) -> bool:
        since = time.monotonic() - WAITING_SECONDS
        recent = [entry for entry in self.entries if entry.kind == Kind.CONTACT and entry.started > since]
        return sum(entry.delivered is None for entry in recent) < WAITING_CONTACTS

    def _add_contact(self, key: str) -> None:
        contact = {"id": key, "phone": contact_number(key)}
        self.admin.call("POST", f"/contact-lists/{CAMPAIGN}/contacts", {"contacts": [contact]})


def _hears_music(call: Call, silent_seconds: float) -> bool:
    deadline = time.monotonic() + RINGING_SECONDS
    while call.status is None and time.monotonic() < deadline:
        time.sleep(ANSWER_POLL_SECONDS)
    deadline = time.monotonic() + silent_seconds
    while call.status == 200 and not call.has_ended() and time.monotonic() < deadline:
        if tones.seconds_of(Tone.MUSIC, call.audio()[-2 * tones.BLOCK :]):
            return True
        time.sleep(ANSWER_POLL_SECONDS)
    return False
