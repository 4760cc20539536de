"""Keeps calls away from this machine while its services restart."""

import argparse
import contextlib
import json
import select
import sys
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Self

from deployment.machine import Machine
from deployment.system import ETC, Failure, admin_token, curl, is_ready, retry, write

# Exists while a deployment, and not the operator, has drained the machine.
MARKER = ETC / ".drained-to-deploy"
USUAL_MINUTES = 60
MINUTES_LIMIT = 12 * 60
POLL_SECONDS = 2


@dataclass(frozen=True)
class DrainLimit:
    minutes: int = USUAL_MINUTES
    ends_calls: bool = False

    @staticmethod
    def add_options(parser: argparse.ArgumentParser) -> None:
        def minutes(text: str) -> int:
            if not (text.isdecimal() and int(text) <= MINUTES_LIMIT):
                raise argparse.ArgumentTypeError(f"must be a number from 0 to {MINUTES_LIMIT}")
            return int(text)

        waiting = f"how long to wait for the calls of each machine (default: {USUAL_MINUTES})"
        parser.add_argument("--drain-minutes", metavar="N", type=minutes, default=USUAL_MINUTES, help=waiting)
        parser.add_argument("--end-calls", action="store_true", help="after that time, continue although calls remain")

    @property
    def options(self) -> str:
        return f"--drain-minutes {self.minutes}" + " --end-calls" * self.ends_calls


class Drain:
    """As a context, it resumes a machine that this or an interrupted deployment has drained."""

    def __init__(self, machine: Machine, limit: DrainLimit) -> None:
        self._machine = machine
        self._limit = limit
        self._token = ""
        self._is_empty = False

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: object, *_: object) -> None:
        if not MARKER.exists() or not self._machine.other_voice_instances:
            return
        if kind is None:
            self.resume()
            return
        # The first error matters more, and the next run tries again.
        with contextlib.suppress(Failure, OSError):
            self.resume()

    def before_applications(self) -> None:
        """Calls outlast a restart of the applications, but ignore keys and commands. So it drains only if it can."""
        is_running = self._machine.other_voice_instances and is_ready(self._machine["apps"])
        if is_running and any(map(_takes_calls, self._machines()[1])):
            self.before_media()

    def before_media(self) -> None:
        """Returns once a restart of Asterisk, rtpengine or Kamailio ends no call, or the limit allows it."""
        if self._is_empty:
            return
        own, others = self._machines()
        if not own or not others:
            self._wait(self._calls_of_only_machine, "Nothing more was restarted.")
        else:
            if not own["isDraining"]:
                self._require_substitute()
                write(MARKER, "")
                self._set_draining(True)
            outcome = "It takes calls again" if MARKER.exists() else "It stays drained"
            self._wait(self._remainder, f"{outcome}, and nothing more was restarted.")
        self._is_empty = True

    def until_resumed(self) -> None:
        self._require_several()
        self._require_substitute()
        MARKER.unlink(missing_ok=True)
        self._set_draining(True)
        self._wait(self._remainder, "It keeps draining.")
        print(f"{self._machine.name} takes no calls until you resume it.")

    def resume(self) -> None:
        self._require_several()
        self._set_draining(False)
        MARKER.unlink(missing_ok=True)
        print(f"{self._machine.name} takes calls again.")

    def require_working(self) -> None:
        health = self._health()
        # While its Asterisk is down, an instance returns another machine's programs.
        if any(each["id"] == self._machine.name and each["state"] == "down" for each in health.get("machines", [])):
            raise Failure("The applications are not connected to Asterisk.")
        for program in (health["asterisk"], health["rtpengine"]):
            if not program["isUp"]:
                raise Failure(program.get("problem", "It does not respond."))

    def _require_several(self) -> None:
        if not self._machine.other_voice_instances:
            raise Failure("Only one of several machines that carry calls can be drained and resumed.")

    def _require_substitute(self) -> None:
        def require() -> None:
            own, others = self._machines()
            if own and _takes_calls(own) and not any(map(_takes_calls, others)):
                raise Failure("All others are down or drained. To continue anyway, add --end-calls.")

        if not self._limit.ends_calls:
            retry(require, f"another machine to take the calls of {self._machine.name}", seconds=30)

    def _wait(self, remainder: Callable[[], str], outcome: str) -> None:
        name, minutes, shown = self._machine.name, self._limit.minutes, ""
        # Even an idle machine needs a moment to hand over its browsers.
        deadline = time.monotonic() + max(60 * minutes, 5 * POLL_SECONDS)
        while left := remainder():
            if time.monotonic() > deadline:
                problem = f"After {minutes} minutes, {name} still has {left}."
                if not self._limit.ends_calls:
                    raise Failure(f"{problem} {outcome} Try again, with more --drain-minutes or with --end-calls.")
                print(f"{problem} Continuing.")
                return
            if left != shown:
                print(f"Waiting up to {minutes} minutes for {name}, which has {left}")
                shown = left
            _pause()

    def _remainder(self) -> str:
        own, _ = self._machines()
        # Without Asterisk, no call is left to protect.
        if not own or own["state"] in ("drained", "down"):
            return ""
        counts = [_count(own[key], key.removesuffix("s")) for key in ("calls", "browsers") if own[key]]
        return " and ".join(counts) or "recordings to store"

    def _calls_of_only_machine(self) -> str:
        health = retry(self._health, "tandem-apps")
        return _count(health["calls"], "call") if health["calls"] and health["asterisk"]["isUp"] else ""

    def _machines(self) -> tuple[dict[str, Any] | None, list[dict[str, Any]]]:
        """Returns this machine's state and that of the others."""
        listed = {each["id"]: each for each in retry(self._health, "tandem-apps").get("machines", [])}
        return listed.pop(self._machine.name, None), list(listed.values())

    def _health(self) -> dict[str, Any]:
        return dict(json.loads(self._request(self._machine["apps"], "/telephony/health")))

    def _set_draining(self, is_draining: bool) -> None:
        path, body = f"/telephony/machines/{self._machine.name}/drain", json.dumps({"isDraining": is_draining})

        def send() -> None:
            instances = [self._machine["apps"], *self._machine.other_voice_instances]
            self._request(next(filter(is_ready, instances), instances[0]), path, "--request", "PUT", "--json", body)

        if is_draining:
            print(f"Draining {self._machine.name}")
        retry(send, "the applications")

    def _request(self, instance: str, path: str, *options: str) -> str:
        self._token = self._token or admin_token(ETC)
        url = f"{instance}/api/v1{path}"
        return curl(url, ETC / "authority.pem", "--fail-with-body", *options, token=self._token)


def _takes_calls(machine: dict[str, Any]) -> bool:
    return machine["state"] in ("up", "busy")


def _count(number: int, noun: str) -> str:
    return f"{number} {noun}{'' if number == 1 else 's'}"


def _pause() -> None:
    """Without a terminal, a lost ssh connection sends no signal, and only closes the output."""
    output = select.poll()
    output.register(sys.stdout, 0)
    if output.poll(POLL_SECONDS * 1000):
        raise KeyboardInterrupt
