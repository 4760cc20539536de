"""Business users with desk phones, and their ring groups, attendants and voicemail."""

import secrets
from dataclasses import dataclass
from functools import cached_property

from support.calls import Colleague
from support.recordings import unstored_files
from support.telephony import tones
from support.telephony.tones import RATE, Tone
from support.waiting import until, until_equal

# The shortest ring time, for a phone that nobody is to answer, and the longest, which no slow machine reaches.
BRIEF, PATIENT = 2, 120
GREETING = "Leave me a message."
# The tone in place of `GREETING`.
GREETED = Tone.MUSIC


def new_extension():
    return str(10**7 + secrets.randbelow(9 * 10**7))


def forwards(mode, *numbers, seconds=PATIENT):
    """Returns call settings that forward to the numbers, each of which rings for `seconds`."""
    return {"forwarding": mode, "numbers": [{"number": number, "ringSeconds": seconds} for number in numbers]}


def wait_together(*parties):
    """Waits until each party hears all the others, and nobody else. A party is a user, or a call from outside."""
    voices = dict(
        (each.phone, each.phone.tone) if isinstance(each, Colleague) else (each, Tone.CALLER) for each in parties
    )
    tones.wait_all_hear(*((listener, set(voices.values()) - {own}) for listener, own in voices.items()))


@dataclass
class BusinessUser(Colleague):
    """A user with an extension and a direct number. `phone` is None for one without a desk phone."""

    extension: str
    number: str

    def handle_calls(self, **settings):
        """Changes some of the user's own forwarding and voicemail settings."""
        self.api.put("/phone/settings", self.api.get("/phone/settings") | settings)

    def recordings(self, count):
        """Waits until the user has this many voicemails and recordings, and returns them newest first."""
        until_equal(lambda: len(self.api.get("/phone/recordings")["items"]), count)
        return self.api.get("/phone/recordings")["items"]

    def play(self, recording):
        """Returns the tones in one of the user's recordings."""
        wav = self.api.request("GET", f"/phone/recordings/{recording['id']}/audio").raise_for_status().content
        return tones.tones_in(tones.samples_of(wav), seconds=0.2)


class Colleagues:
    def __init__(self, calls):
        self.calls, self.centre = calls, calls.centre

    def user(self, name, tone=Tone.COLLEAGUE, *, roles=("businessUser",), auto_answer=False, calls=None, **profile):
        """Creates a business user. With `tone=None` there is no desk phone. `calls` are the profile's call settings."""
        return self.equip(self.centre.user(name, roles), tone, auto_answer=auto_answer, calls=calls, **profile)

    def equip(self, user, tone=Tone.COLLEAGUE, *, auto_answer=False, calls=None, **profile):
        """Gives any user a profile, an extension, a direct number and a desk phone."""
        self.profile(user, calls={"ringSeconds": PATIENT, "greeting": self._greeting} | (calls or {}), **profile)
        extension = self.calls.number(f"Extension of {user.name}", number=new_extension(), user=user.id)
        number = self.calls.number(f"Number of {user.name}", user=user.id)
        phone = self.calls.desk_phone(user, tone, auto_answer=auto_answer).phone if tone else None
        return BusinessUser(user, phone, extension, number)

    def profile(self, user, **fields):
        """Creates or replaces a user's profile."""
        self.centre.admin.put(f"/staff-profiles/{self.centre.id(user.name)}", {"user": user.id, **fields})

    def ring_group(self, *members, name="Accounts", number=None, **fields):
        """Creates a ring group, and returns its extension, or the given number."""
        defaults = {"members": [each.id for each in members], "ringSeconds": PATIENT, "division": self.centre.division}
        group = self.centre.create("ring-groups", name, **defaults | fields)
        return self.calls.number(name, number=number or new_extension(), ringGroup=group)

    def attendant(self, operator, provider=None, name="Attendant", **fields):
        """Creates an attendant, and returns its number. `operator` is a number; `provider` speaks and hears."""
        id = self.centre.create("attendants", name, operatorNumber=operator, division=self.centre.division, **fields)
        return self.calls.number(name, attendant=id, provider=provider)

    def voicemail_policy(self, **fields):
        return self.centre.create("voicemail-policies", "Voicemail", division=self.centre.division, **fields)

    def outside(self, response=200):
        """Returns a carrier that plays `Tone.OUTSIDE`, and gets the calls to the test's outside numbers."""
        carrier = self.calls.trunk("Outside", tone=Tone.OUTSIDE, response=response)
        self.calls.route(carrier)
        return carrier

    def connect(self, user):
        """Calls a user's direct number from outside, and returns the call once both hear each other."""
        call = self.calls.call(user.number)
        user.phone.answer()
        wait_together(call, user)
        return call

    def wait_greeted(self, caller):
        until(lambda: GREETED in caller.heard_tones(), "the greeting of the voicemail")

    def speak_message(self, caller):
        """Waits for the greeting, and then until the caller's tone is recorded for longer than a hang-up."""
        self.wait_greeted(caller)
        stack = self.calls.stack
        until(lambda: any(file.stat().st_size > 1.2 * RATE for file in unstored_files(stack)), "a recorded message")

    def leave_message(self, caller):
        self.speak_message(caller)
        caller.hang_up()

    def entry(self, user, reader=None):
        """Returns a user's entry in the directory, as the user or a reader sees it."""
        [entry] = (reader or user).api.get("/directory", users=user.id)["items"]
        return entry

    @cached_property
    def _greeting(self):
        self.calls.prompt(GREETING, GREETED, seconds=0.6)
        return GREETING
