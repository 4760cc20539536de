"""Adds voice, or machines that only carry calls, to an installation's folder."""

import json
import re
import shutil
import tempfile
from pathlib import Path
from typing import Any

from deployment import conversion
from deployment.documents import Document
from deployment.installation import RELAY_PREFIX, Installation
from deployment.machine import Machine
from deployment.system import TANDEMCTL, Failure, run, write

# Several machines coordinate through the cluster's locks.
LEAST_FLOOR = 3


def require_floor(installation: Installation) -> None:
    floor = json.loads(installation.control(installation.nodes, "version-floor", "show", "-o", "json"))["floor"]
    if floor < LEAST_FLOOR:
        raise Failure(
            f"Calls on several machines need version floor {LEAST_FLOOR}, but the cluster has {floor}. Nothing was "
            "changed. Deploy this release without --keep-rollback."
        )


def extend(draft: Installation, new_machines: str | None, public_addresses: str | None) -> None:
    """Keeps the operator's settings, and changes nothing more when it is repeated."""
    present = [machine for machine in draft.machines if machine.has("apps.yaml")]
    for machine in present:
        if not machine.carries_calls and machine.applications().section("voice"):
            raise Failure(f"{machine.name} has voice from a manual set-up. Remove that from its apps.yaml first.")
    is_new = not all(machine.carries_calls for machine in present)
    with tempfile.TemporaryDirectory() as scratch:
        model = _model(Path(scratch), present, _entries(new_machines), _entries(public_addresses))
        secret = next(draft.folder.glob("machines/*/voice/turn.secret"), None)
        if is_new or public_addresses:
            _list_relays(draft, model, secret)
        # The first machine comes last, because the new ones start from its files.
        names = {machine.name for machine in present}
        for wanted in sorted(model.machines, key=lambda machine: machine.name in names):
            if wanted.name not in names:
                _create_machine(draft, wanted, present[0])
            _add_voice(Machine(draft.folder / "machines" / wanted.name), wanted, secret)
        if present[0].shares_instance:
            conversion.add_context(draft.folder, model.folder)
        if present[0].databases:
            _raise_connections(draft.folder / "patroni.yaml", model.folder / "patroni.yaml")


def _entries(text: str | None) -> list[str]:
    return (text or "").replace(",", " ").split()


def _model(scratch: Path, present: list[Machine], added: list[str], public: list[str]) -> Installation:
    """Returns a new installation on the same machines, which validates the options and provides the settings."""
    first, settings = present[0], present[0].applications()
    further = [machine for machine in present if not machine.has_node]
    known = {name for machine in further for name in (machine.entry, machine.entry.partition("=")[2])}
    entries = [machine.entry for machine in further] + [entry for entry in added if entry.lower() not in known]
    given = {entry.partition("=")[0].lower().strip("[]") for entry in public}
    for machine in present:
        address = machine.applications().section("voice").get("sip", {}).get("publicAddress")
        if address and given.isdisjoint([machine.name.lower(), machine.host]):
            public = [*public, f"{machine.name}={address}"]
    outer = settings.section("voice").get("proxy", {}).get("publicAddress")
    if outer and first["floating"] not in given:
        public = [*public, f"{first['floating']}={outer}"]
    options = {
        "dir": scratch / "model",
        "url": settings.values.get("publicUrl"),
        "machines": ",".join(machine.entry for machine in present if machine.has_node),
        "floating-address": first["floating"],
        "voice-machines": ",".join(entries),
        "public-addresses": ",".join(public),
    }
    if not first.databases and not first.local_database:
        write(scratch / "database", "postgresql://model")
        options["database-url-file"] = scratch / "database"
    given_options = [f"--{name}={value}" for name, value in options.items() if value]
    run(TANDEMCTL, "init", "model", "--model", "--voice", *given_options)
    return Installation(scratch / "model")


def _create_machine(draft: Installation, model: Machine, first: Machine) -> None:
    folder = draft.folder / "machines" / model.name
    if folder.exists() or any(model.name == machine["node"] for machine in draft.machines):
        raise Failure(f"--voice-machines: the name {model.name} is in use.")
    folder.mkdir(0o700)
    unneeded = (first["node"], "web", "backup", "nginx", "machine", "join")
    for file in first.folder.iterdir():
        if file.is_file() and file.stem not in unneeded:
            shutil.copy(file, folder)
    shutil.copy(model.folder / "machine.conf", folder)
    machine = Machine(folder)
    user, at, _ = first["host"].rpartition("@")
    machine.update(host=user + at + model.host, peers=" ".join(node["api"] for node in draft.nodes))
    machine.update(**{key: first[key] for key in ("installation", "databases", "rtpengine_ports")})
    draft.issue_certificate(machine, model.name)

    settings, wanted = machine.applications(), model.applications()
    settings.rebind(first.host, wanted.section("listen")["host"])
    settings.set("listen", wanted.section("listen"))
    health = {key: value for key, value in settings.section("health").items() if key != "etcd"}
    settings.set("health", {**health, **wanted.section("health")})
    own = ("sip", "machine", "proxy", "maximumCalls")
    settings.set("voice", {key: value for key, value in settings.section("voice").items() if key not in own})
    settings.save()


def _add_voice(machine: Machine, model: Machine, secret: Path | None) -> None:
    settings, wanted = machine.applications(), model.applications()
    if model.shares_instance and not machine.shares_instance:
        wanted.text = wanted.text.replace(f"/{machine.name}.", f"/{machine['node']}.")
        settings.set("listen", wanted.section("listen"))
        site = machine.folder / "nginx.conf"
        write(site, conversion.balanced(site.read_text(), (model.folder / "nginx.conf").read_text()))
        machine.update(apps=model["apps"])
    voice = _merged(wanted.section("voice"), settings.section("voice"))
    if voice != settings.section("voice"):
        settings.set("voice", voice)
    settings.save()
    if machine["voice"] != model["voice"]:
        machine.update(voice=model["voice"])
    if machine.has_node and not machine.has("voice"):
        shutil.copytree(model.folder / "voice", machine.folder / "voice", symlinks=True)
        if secret:
            shutil.copy(secret, machine.folder / "voice")


def _merged(wanted: dict[str, Any], existing: dict[str, Any]) -> dict[str, Any]:
    merged = {**wanted, **existing}
    for key, value in wanted.items():
        if key == "publicAddress":
            merged[key] = value
        elif isinstance(value, dict) and isinstance(merged[key], dict):
            merged[key] = _merged(value, merged[key])
    return merged


def _list_relays(draft: Installation, model: Installation, secret: Path | None) -> None:
    relays = Document(model.folder / "centre.yaml").values["relayServers"]
    if secret:
        relays = [{**relay, "sharedSecret": secret.read_text().strip()} for relay in relays]
    file = draft.folder / "centre.yaml"
    if not file.exists():
        write(file, "relayServers: []\n")
    centre = Document(file)
    kept = [
        each for each in centre.values.get("relayServers") or [] if not str(each.get("id")).startswith(RELAY_PREFIX)
    ]
    centre.set("relayServers", kept + relays)
    centre.save()


def _raise_connections(file: Path, model: Path) -> None:
    needed = Document(model).section("postgresql")["parameters"]["max_connections"]
    setting = re.compile(r"^([^#\n]*\bmax_connections: *)(\d+)", re.MULTILINE)
    write(file, setting.sub(lambda match: f"{match[1]}{max(needed, int(match[2]))}", file.read_text()))
