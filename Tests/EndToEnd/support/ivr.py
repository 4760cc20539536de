"""Phone numbers with flows, and callers who listen, type and speak."""

import contextlib
import threading
import time
from functools import cached_property

from support.flow_runs import publish_flow, step
from support.speech_stand_in import sentences
from support.telephony import tones
from support.waiting import until

# The longest timeout that a question has on the phone. A slow machine must not turn an answer into silence.
PATIENT = {"timeoutSeconds": 60}
UTTERANCE_SECONDS = 0.5
# The stand-in's prompts are so short that a busy machine may start to listen only after the answer.
REPEAT_SECONDS = 6
# Among the keys for `press`: waits for the end of a payment's read-back, and confirms it.
CORRECT = "✓"
CONFIRMATION_REQUESTS = {"If that is correct, press 1.", "Wenn das richtig ist, drücken Sie die 1."}


class Ivr:
    """`speech` speaks and hears for the numbers, and `queue` is their fallback."""

    def __init__(self, calls, speech):
        self.calls, self.centre, self.speech = calls, calls.centre, speech

    @cached_property
    def queue(self):
        return self.calls.queue()

    @cached_property
    def provider(self):
        return self.speech.speech_provider()

    def transfer(self, name):
        """Returns a step that transfers to a new queue. Step and queue have the name."""
        return step(name, "transfer", queue=self.calls.queue(name))

    def number(self, name="Hotline", **fields):
        return self.calls.number(name, **{"queue": self.queue, "provider": self.provider} | fields)

    def line(self, *steps, name="Hotline", **fields):
        """Publishes a flow, and returns a number that runs it. `fields` are the number's."""
        return self.number(name, flow=publish_flow(self.centre, *steps, name=name), **fields)

    def call(self, number, caller=None, tone=None):
        return PhoneCaller(self, self.calls.call(number, caller, tone=tone))

    def answered(self, call):
        """Returns the customer of a call that the centre has placed."""
        return PhoneCaller(self, call)

    def call_at_once(self, number, count):
        phones = [self.calls.outside_number() for _ in range(count)]
        return [PhoneCaller(self, call) for call in self.calls.carrier.calls(phones, number, tone=None)]

    def connect(self, number, agent, caller=None):
        """Returns a caller who talks with the agent."""
        return PhoneCaller(self, self.calls.connect(number, agent, caller=caller)[0])


class PhoneCaller:
    """A caller at the carrier. Prompts are recognised in the audio that arrives there."""

    def __init__(self, ivr, call):
        self.call, self._ivr, self._centre = call, ivr, ivr.centre
        # The number of sentences that `expect` has consumed.
        self._position = 0
        self._typist, self._typed_at = None, 0
        self._utterance, self._repeat_at = None, 0

    @cached_property
    def id(self):
        """The id of the conversation."""
        return self._ivr.calls.conversation_of(self.call)

    @property
    def path(self):
        return f"/conversations/{self.id}"

    def heard(self):
        """Returns the sentences that have begun to play. A key or speech drops those that have not."""
        return [text for text, _ in self._ivr.speech.recognise(self.call.audio())]

    def expect(self, *texts):
        """Waits for the texts to be played in a row, after those of the last `expect`."""
        wanted = sentences(*texts)

        def find_end():
            heard = self.heard()
            ends = range(self._position + len(wanted), len(heard) + 1)
            return next((end for end in ends if heard[end - len(wanted) : end] == wanted), None)

        try:
            self._position = until(find_end, str(wanted))
        except AssertionError as error:
            raise AssertionError(f"{error}; the caller heard {self.heard()[self._position :]}") from None
        return self

    def press(self, *keys):
        """Starts to type, without waiting for the questions that the keys answer except at `CORRECT`."""
        first, *rest = "".join(keys).split(CORRECT)
        if self._typist:
            self._typist.join()
        self._type(first)
        if rest:
            # Several callers can then pay at once, before any of them is asked again.
            self._typist = threading.Thread(target=self._confirm_and_type, args=[rest], daemon=True)
            self._typist.start()
        return self

    def _type(self, keys):
        if keys:
            self._typed_at = self.call.mark()
            self.call.press(keys)

    def _confirm_and_type(self, fields):
        def is_asked():
            heard = [text for text, _ in self._ivr.speech.recognise(self.call.audio(self._typed_at))]
            # The first sound can be the rest of the previous request.
            return self.call.has_ended() or CONFIRMATION_REQUESTS.intersection(heard[1:])

        for field in fields:
            # If no read-back comes, the test fails at whatever it waits for.
            with contextlib.suppress(AssertionError):
                until(is_asked, "the end of the read-back")
                self._type("1" + field)

    def say(self, text):
        """Makes a sound that the speech server transcribes as the text."""
        speech = self._ivr.speech
        count = len(speech.transcribed())
        speech.will_hear(text)
        return self.utter().repeat_until(lambda: len(speech.transcribed()) > count)

    def utter(self, audio=None):
        self._utterance = audio or tones.noise(UTTERANCE_SECONDS)
        self._repeat_at = time.monotonic() + self.call.say(self._utterance) + REPEAT_SECONDS
        return self

    def repeat_until(self, is_heard):
        """Repeats the last utterance for as long as it has no effect, as a caller would."""

        def check():
            if is_heard():
                return True
            if time.monotonic() > self._repeat_at:
                self.utter(self._utterance)
            return False

        until(check, "the caller to be heard")
        return self

    def conversation(self):
        return self._centre.conversation(self.id)

    def transcript(self, sender=None):
        return [text for each, text in self._centre.transcript(self.id) if sender in (None, each)]

    def queued(self, name):
        """Waits until the call waits in a queue, which must have this name. Returns the conversation's attributes."""
        self._centre.wait_for_state(self.id, "waiting")
        conversation = self.conversation()
        assert (conversation["queue"], self.call.has_ended()) == (self._centre.id(name), False), self.run()
        return conversation["attributes"]

    def run(self):
        [run] = self._centre.admin.get("/flow-runs", conversation=self.id)["items"]
        return self._centre.admin.get(f"/flow-runs/{run['id']}")

    def payments(self):
        return self._centre.admin.get(f"{self.path}/calls")["payments"]
