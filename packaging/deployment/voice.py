"""Starts Asterisk, rtpengine, Kamailio and coturn, and restarts those that are outdated without ending a call."""

import re
import shutil
import socket
from pathlib import Path

from deployment import keepalived, private_trunks
from deployment.drain import Drain, DrainLimit
from deployment.machine import Machine
from deployment.postgres import AS_TANDEM
from deployment.service import Service
from deployment.system import ETC, LIBRARY, PREFIX, Failure, run, succeeds
from deployment.voice_files import ASTERISK, CONFIGURATION, FOLDER, NEXT_ASTERISK, TURN_PORT, own_address

RTPENGINE = Service("tandem-rtpengine", Path("/usr/bin/rtpengine"), CONFIGURATION / "rtpengine.conf")
COTURN = Service("tandem-coturn", Path("/usr/bin/turnserver"), CONFIGURATION / "coturn.conf")


class Kamailio(Service):
    def __init__(self) -> None:
        super().__init__("tandem-kamailio", ASTERISK / "bin/kamailio")

    def settings(self) -> str:
        files = [*ASTERISK.glob(".digest"), *sorted(FOLDER.glob("etc/kamailio/*.cfg"))]
        return "".join(file.read_text() for file in files)

    def is_current(self) -> bool:
        """A new Kamailio comes in Asterisk's folder, so it restarts after Asterisk."""
        return not NEXT_ASTERISK.exists() and super().is_current()


class Asterisk(Service):
    def __init__(self) -> None:
        super().__init__("tandem-asterisk", ASTERISK / "bin/asterisk")

    def settings(self) -> str:
        """Leaves out the files that Asterisk reloads."""
        files = [file for file in sorted(FOLDER.glob("etc/*.conf")) if not re.match(r"tandem-|acl\.", file.name)]
        return "".join(file.read_text() for file in files)

    def is_current(self) -> bool:
        return not NEXT_ASTERISK.exists() and super().is_current()

    def restart(self) -> None:
        if NEXT_ASTERISK.exists():
            run("systemctl", "stop", self.unit)
            shutil.rmtree(ASTERISK, ignore_errors=True)
            NEXT_ASTERISK.rename(ASTERISK)
        super().restart()


KAMAILIO = Kamailio()


def activate(machine: Machine, applications: Service, limit: DrainLimit, private: list[str]) -> None:
    """Also starts or updates the applications, because they write the others' configuration and drain the machine."""
    asterisk = Asterisk()
    services = [RTPENGINE, asterisk, *[KAMAILIO] * machine.runs_proxy, *[COTURN] * machine.has_node]
    with Drain(machine, limit) as drain:
        if not applications.is_current():
            drain.before_applications()
        stopped = [service for service in services if not service.is_active()]
        if stopped:
            run(*AS_TANDEM, PREFIX / "bin/tandem-apps", "--config", ETC / "apps.yaml", "--configure-voice")
        for service in stopped:
            service.restart()
        applications.activate()
        applications.wait_until_ready(machine["apps"])
        private_trunks.declare(machine, private)

        outdated = [service for service in services if not service.is_current()]
        # A browser can use any machine's coturn, so draining this one would not protect it.
        if any(service is not COTURN or not machine.other_voice_instances for service in outdated):
            drain.before_media()
        for service in outdated:
            if service is KAMAILIO:
                with keepalived.without_address(machine):
                    KAMAILIO.restart()
                    _wait_for_proxy(machine)
            else:
                service.restart()
        asterisk.wait(drain.require_working)
        if machine.runs_proxy:
            _wait_for_proxy(machine)
        if machine.has_node:
            COTURN.wait(lambda: _require_listening(own_address(machine), TURN_PORT))
            if COTURN not in stopped + outdated:
                COTURN.reload()


def deactivate() -> None:
    """Stops the services that an earlier deployment has started. Those of a manual set-up stay."""
    if (CONFIGURATION / "rtpengine.conf").exists():
        run("systemctl", "disable", "--now", *(each.unit for each in (KAMAILIO, Asterisk(), RTPENGINE, COTURN)))
        shutil.rmtree(CONFIGURATION)


def _wait_for_proxy(machine: Machine) -> None:
    def require() -> None:
        if not succeeds(LIBRARY / "check-sip-proxy", machine.inner_sip_port, own_address(machine)):
            raise Failure("Its inner port does not respond.")

    KAMAILIO.wait(require)


def _require_listening(address: str, port: int) -> None:
    try:
        socket.create_connection((address, port), timeout=2).close()
    except OSError as error:
        raise Failure(f"Port {port}: {error}") from None
