"""Test audio, and its recognition. Audio is an `array("h")` of mono samples at 8 kHz."""

import enum
import functools
import io
import itertools
import math
import operator
import random
import re
import subprocess
import time
import wave
from array import array

from support.waiting import TIMEOUT_SECONDS, until, until_equal

RATE = 8000
# All tones together do not clip.
AMPLITUDE = 4000
LISTENING_SECONDS = 0.4
BLOCK = RATE // 20
# In a block, a tone must reach this amplitude, and this multiple of the amplitudes at a distance on both sides.
WEAKEST_TONE = AMPLITUDE / 10
PROMINENCE = 4
DISTANCE_HERTZ = 60
# The root mean square above which a block is not silent.
WEAKEST_SOUND = 100


class Tone(enum.IntEnum):
    """Frequencies in hertz, away from each other's harmonics, DTMF, ringing tones and the notes of the musical scale.

    The names only suggest a use: any party can play any tone.
    """

    CALLER = 1080
    AGENT = 1280
    COLLEAGUE = 1530
    SUPERVISOR = 1810
    OUTSIDE = 2030
    PHONE = 2280
    PROMPT = 2420
    MUSIC = 2710

    def __repr__(self):
        return self.name


@functools.cache
def _one_second(frequency):
    return array("h", (round(AMPLITUDE * math.sin(math.tau * frequency * n / RATE)) for n in range(RATE)))


def tone(frequency, seconds=1):
    """Returns a tone, or silence for `None`. Whole seconds can be looped without a click."""
    return (_one_second(frequency or 0) * math.ceil(seconds))[: round(seconds * RATE)]


def noise(seconds=1, amplitude=AMPLITUDE):
    """Returns white noise, the same in every run."""
    generator = random.Random(0)
    return array("h", (generator.randint(-amplitude, amplitude) for _ in range(round(seconds * RATE))))


def _convert(wav):
    command = ["sox", "-V1", "-R", "-t", "wav", "-", "-t", "s16", "-r", str(RATE), "-c", "1", "-"]
    return array("h", subprocess.run(command, input=wav, stdout=subprocess.PIPE, check=True).stdout)


def speech(text, voice="en-us", words_per_minute=150):
    """Returns the text as espeak-ng speaks it."""
    command = ["espeak-ng", "--stdout", "--stdin", "-v", voice, "-s", str(words_per_minute)]
    return _convert(subprocess.run(command, input=text.encode(), stdout=subprocess.PIPE, check=True).stdout)


def wav_of(samples):
    content = io.BytesIO()
    with wave.open(content, "wb") as file:
        file.setparams((1, 2, RATE, 0, "NONE", ""))
        file.writeframes(samples)
    return content.getvalue()


def write_wav(path, samples):
    """Writes a WAV file and returns its path."""
    path.write_bytes(wav_of(samples))
    return path


def samples_of(audio):
    """Returns the samples of a WAV file in any encoding, given as a path or as bytes. Samples are returned as is."""
    if isinstance(audio, array):
        return audio
    if isinstance(audio, bytes):
        return _convert(audio)
    with open(audio, "rb") as file:
        return _convert(file.read())


def _blocks(samples):
    return [samples[start : start + BLOCK] for start in range(0, len(samples) - BLOCK + 1, BLOCK)]


@functools.cache
def _probe(frequency):
    """Returns a complex sinusoid under a Hann window, scaled so that correlating a block yields an amplitude."""
    weights = [4 / BLOCK * math.sin(math.pi * n / BLOCK) ** 2 for n in range(BLOCK)]
    angles = [math.tau * frequency * n / RATE for n in range(BLOCK)]
    return [weight * complex(math.cos(angle), math.sin(angle)) for weight, angle in zip(weights, angles, strict=True)]


def _has_tone(block, frequency):
    return _has_tone_in_bytes(block.tobytes(), frequency)


@functools.lru_cache(maxsize=16_384)
def _has_tone_in_bytes(content, frequency):
    """Remembers its results, because a wait analyses the same audio at each poll, and silence repeats."""
    block = array("h", content)

    def amplitude(at):
        return abs(sum(map(operator.mul, block, _probe(at))))

    peak = amplitude(frequency)
    sides = (frequency - DISTANCE_HERTZ, frequency + DISTANCE_HERTZ)
    return peak > WEAKEST_TONE and all(peak > PROMINENCE * amplitude(side) for side in sides)


def tones_in(samples, seconds=None):
    """Returns the tones that last for more than half of the audio or, if given, for `seconds` without a break."""
    blocks = _blocks(samples)
    # One byte for each block, which is 1 if the block has the tone.
    presence = {each: bytes(_has_tone(block, each) for block in blocks) for each in Tone}
    if seconds is None:
        return {each for each, found in presence.items() if sum(found) > max(2, len(blocks) // 2)}
    return {each for each, found in presence.items() if b"\1" * math.ceil(seconds * RATE / BLOCK) in found}


def seconds_of(frequency, samples):
    """Returns for how long a tone is audible."""
    return sum(_has_tone(block, frequency) for block in _blocks(samples)) * BLOCK / RATE


def sequence_in(samples):
    """Returns the tones that last for 0.2 s, in the order of their starts. Consecutive repetitions count once."""
    blocks, starts = _blocks(samples), []
    for each in Tone:
        presence = bytes(_has_tone(block, each) for block in blocks)
        starts += [(run.start(), each) for run in re.finditer(b"\1{4,}", presence)]
    return [each for each, _ in itertools.groupby(each for _, each in sorted(starts))]


def has_sound(samples):
    """Returns whether at least a tenth of a second is not silent."""
    return sum(math.hypot(*block) > WEAKEST_SOUND * math.sqrt(BLOCK) for block in _blocks(samples)) >= 2


class Listener:
    """Assertions on the audio that a party receives. A subclass provides `_received`."""

    def _received(self, start):
        """Returns the samples from a position on. Silence may be left out."""
        raise NotImplementedError

    def mark(self):
        """Returns the current position in the received audio, for the `since` of other methods."""
        return len(self._received(0))

    def audio(self, since=0):
        """Returns the samples received since a mark."""
        return self._received(since)

    def heard_audio(self, since=0):
        """Returns whether any sound, such as speech, music or a tone, arrived since a mark."""
        return has_sound(self.audio(since))

    def wait_audio(self, since=None):
        """Waits for any sound after a mark, or from now on."""
        start = self.mark() if since is None else since
        until(lambda: self.heard_audio(start), "any sound")

    def heard_tones(self, since=0):
        """Returns every tone that was audible for 0.3 s since a mark. Use it to show that a party was never heard."""
        return tones_in(self.audio(since), seconds=0.3)

    def wait_heard(self, *tones, since=0):
        """Waits until the audio since a mark starts with these tones, in this order. Use it for short prompts."""
        until_equal(lambda: sequence_in(self.audio(since))[: len(tones)], list(tones))

    def hears(self):
        """Listens for 0.4 s and returns the tones in that time."""
        return heard_by(self)[0]

    def wait_hears(self, tones, seconds=TIMEOUT_SECONDS):
        """Waits until the party hears exactly these tones."""
        until_equal(self.hears, set(tones), seconds)


def heard_by(*parties):
    """Listens to all parties for the same 0.4 s, and returns the tones of each."""
    starts = [party.mark() for party in parties]
    time.sleep(LISTENING_SECONDS)
    return [tones_in(party.audio(start)) for party, start in zip(parties, starts, strict=True)]


def wait_all_hear(*expected):
    """Takes pairs of a party and its tones, and waits until all hear exactly these at the same time."""
    until_equal(lambda: heard_by(*(party for party, _ in expected)), [set(tones) for _, tones in expected])
