"""The steps that tandem-deploy runs on one machine, over ssh."""

import io
import shlex
import subprocess
import tarfile
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from deployment import release, voice_files
from deployment.asterisk import AsteriskCopy
from deployment.database_files import DATA
from deployment.drain import DrainLimit
from deployment.machine import Machine
from deployment.system import ETC, STATE, Failure

IN_TEMPORARY_FOLDER = 'folder=$(mktemp -d); trap "rm -rf $folder" EXIT; cd "$folder"'
APT = "DEBIAN_FRONTEND=noninteractive apt-get -qq -o Dpkg::Use-Pty=0 -o DPkg::Lock::Timeout=300"


@dataclass(frozen=True)
class Condition:
    has_data: bool
    """Its node has a data folder."""
    is_founded: bool
    """It has been part of a working cluster."""
    is_primary: bool


def inspect(machine: Machine) -> Condition:
    data = shlex.quote(str(machine.node_data) if machine.has_node else "")
    postgres = DATA / "postgres"
    script = f"""if [ -d {data} ]; then echo has-data; fi
        if [ -e {ETC}/.founded ]; then echo is-founded; fi
        if [ -d {postgres} ] && [ ! -e {postgres}/standby.signal ]; then echo is-primary; fi"""
    facts = _as_root(machine, script, output=subprocess.PIPE).split()
    return Condition(b"has-data" in facts, b"is-founded" in facts, b"is-primary" in facts)


def installed_release(machine: Machine) -> int:
    return release.parse(
        _as_root(machine, "tandem-activate release 2>/dev/null || true", output=subprocess.PIPE).decode()
    )


def read(machine: Machine, file: Path) -> str:
    """Returns an empty text if the file is missing."""
    return _as_root(machine, f"[ ! -e {file} ] || cat {file}", output=subprocess.PIPE).decode()


def curl(machine: Machine, settings: str) -> str:
    """Returns curl's output even if a request fails. Other users could read a token in its arguments."""
    return _as_root(machine, "curl --config - || true", settings.encode(), subprocess.PIPE).decode()


def _apt_install(arguments: str) -> str:
    """A shell command that shows apt's hundreds of lines only if it fails."""
    return f'log=$({{ {APT} update && {APT} install {arguments}; }} 2>&1) || {{ printf "%s\\n" "$log" >&2; exit 1; }}'


def install(machine: Machine, package: Path) -> None:
    print(f"== {machine.name}: installing {package.name}")
    script = f"cat >tandem.deb; chmod a+rX . tandem.deb; {_apt_install('--reinstall ./tandem.deb')}"
    _as_root(machine, f"{IN_TEMPORARY_FOLDER}; {script}", package.read_bytes())


def install_voice(machine: Machine, asterisk: AsteriskCopy) -> None:
    """Installs the programs that are missing, and restarts nothing."""
    packages, services = (" ".join(names(machine)) for names in (voice_files.packages, voice_files.debian_services))
    current, following = voice_files.ASTERISK, voice_files.NEXT_ASTERISK
    install_packages = _apt_install(f"--no-install-recommends {packages}")
    script = f"""dpkg --status {packages} >/dev/null 2>&1 ||
            {{ echo == Installing the voice programs; systemctl mask --quiet {services}; {install_packages}; }} >&2
        if [ -d {following} ]; then cat {following}/.digest; else cat {current}/.digest; fi 2>/dev/null || true"""
    if _as_root(machine, script, output=subprocess.PIPE).decode().strip() == asterisk.digest:
        return
    print(f"== {machine.name}: copying Asterisk")
    script = f"""umask 022; mkdir -p {current.parent}; cd {current.parent}; rm -rf partial; mkdir partial
        tar --extract --no-same-owner --directory partial; chmod -R a+rX partial
        echo {asterisk.digest} >partial/.digest; sync --file-system partial
        rm -rf {following}; mv partial {following}"""
    _as_root(machine, script, asterisk.archive())


def start_node(machine: Machine) -> None:
    print(f"== {machine.name}: configuring the {'node' if machine.has_node else 'machine'}")
    archive = io.BytesIO()
    with tarfile.open(fileobj=archive, mode="w", dereference=True) as tar:
        tar.add(machine.folder, ".")
    needed = {"nginx": machine.has("nginx.conf"), "keepalived": machine["floating"]}
    steps = [
        IN_TEMPORARY_FOLDER,
        "tar --extract --touch --no-same-owner --no-overwrite-dir",
        *(f"command -v {name} >/dev/null || {{ {_apt_install(name)}; }}" for name in needed if needed[name]),
        "tandem-activate node .",
    ]
    _as_root(machine, "; ".join(steps), archive.getvalue())


def start_applications(machine: Machine, limit: DrainLimit, private_trunks: Sequence[str] = ()) -> None:
    print(f"== {machine.name}: waiting until it is ready")
    # An older tandem-activate has no options.
    options = limit.options if machine.carries_calls else ""
    if private_trunks:
        options += f" --private-trunks {shlex.quote(','.join(private_trunks))}"
    _as_root(machine, f"tandem-activate apps {options}")


def require_ready(machine: Machine) -> None:
    servers = [machine["api"]] * machine.has_node + [machine["apps"]] * machine.has("apps.yaml")
    check = f"curl -sS --fail --globoff --noproxy '*' --retry 5 --max-time 10 --cacert {ETC}/authority.pem -o /dev/null"
    _as_root(machine, "; ".join(f"{check} {shlex.quote(server)}/readyz" for server in servers))


def take_first_backup(machine: Machine) -> None:
    script = f"""if ls {STATE}/backups/tandem-*.age >/dev/null 2>&1; then exit; fi
        echo == {machine.name}: taking its first backup
        systemctl start tandem-backup || {{ journalctl --unit tandem-backup --output cat --lines 10 >&2; exit 1; }}"""
    _as_root(machine, script)


def drain(machine: Machine, limit: DrainLimit) -> None:
    _as_root(machine, f"tandem-activate drain {limit.options}")


def resume(machine: Machine) -> None:
    _as_root(machine, "tandem-activate resume")


def switch_over(machine: Machine) -> None:
    _as_root(machine, "tandem-activate switchover")


def _as_root(machine: Machine, script: str, stdin: bytes = b"", output: int | None = None) -> bytes:
    command = f"$([ $(id -u) = 0 ] || echo sudo -n) sh -ec {shlex.quote(script)}"
    ssh = ["ssh", "-o", "ConnectTimeout=20", "-o", "ServerAliveInterval=20", "--", machine["host"], command]
    result = subprocess.run(ssh, input=stdin, stdout=output, check=False)
    if result.returncode != 0:
        place = f"{machine.name} ({machine['host']})"
        raise Failure(f"Stopped at {place}. Correct the error above, then run the same command again.")
    return result.stdout
