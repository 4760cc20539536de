"""Checks a machine's folder, and copies it to /etc/tandem."""

import contextlib
import tempfile
from collections.abc import Iterator
from pathlib import Path

from deployment import database_files, keepalived, nginx, release, voice_files
from deployment.machine import Machine, resolve
from deployment.postgres import AS_TANDEM, POSTPONED
from deployment.system import ETC, PREFIX, STATE, Failure, run, succeeds, write


def check_owner(machine: Machine) -> None:
    if not (ETC / "authority.pem").exists():
        return
    advice = f"and is unchanged. To start again, move it, {STATE} and any {database_files.DATA} away."
    if not (ETC / "machine.conf").exists() or Machine(ETC)["installation"] != machine["installation"]:
        raise Failure(f"{ETC} belongs to another installation, {advice}")
    installed = Machine(ETC)
    if installed["node"] not in [machine["node"], *machine["replaces"].split()] or installed.name != machine.name:
        raise Failure(f"{ETC} belongs to another node, {advice}")
    if installed.databases and not installed.local_database and machine.local_database:
        raise Failure(f"The database is replicated, but this folder is from before that. {ETC} is unchanged.")


def check_release(machine: Machine) -> None:
    """An earlier tandem-deploy would start this release without asking, and without its protections."""
    if release.of_folder(machine) < release.FLOOR:
        raise Failure(
            "This folder is from an earlier release. Install this release's package on your workstation too, and run "
            f"tandem-deploy with the folder and the package. {ETC} is unchanged, and nothing was restarted."
        )


def check(machine: Machine) -> None:
    """Checks a copy, so that a mistake never replaces the files of a running service."""
    if machine.carries_calls:
        with _refusing("The configuration of voice"):
            voice_files.check_settings(machine)
            voice_files.check_programs(machine)
    with tempfile.TemporaryDirectory() as name, contextlib.chdir(name):
        trial = Path(name)
        if ETC.exists():
            run("cp", "-a", f"{ETC}/.", trial)
        _copy(_contents(machine), trial)
        for file in [*trial.glob("*.yaml"), *trial.glob("nginx.conf")]:
            file.write_text(file.read_text().replace(f"{ETC}/", f"{trial}/"))
        if machine.has_node:
            _check_with("tandem-node", f"{machine['node']}.yaml")
        if machine.has("apps.yaml"):
            shared = STATE / "shared"
            if str(shared) in str(machine.applications().section("files")) and not succeeds("mountpoint", shared):
                raise Failure(f"Mount the file system that all machines share at {shared}, or use S3 in apps.yaml.")
            _check_with("tandem-apps", "apps.yaml")
        if machine.has("nginx.conf"):
            with _refusing("nginx.conf"):
                nginx.check(trial)
    if machine["floating"]:
        with _refusing("The floating address"):
            keepalived.configuration(machine)
    if machine.is_database_member:
        with _refusing("The database's configuration"):
            database_files.check(machine)


def install(machine: Machine) -> None:
    files = _contents(machine)
    if machine.databases and (ETC / "machine.conf").exists() and Machine(ETC).local_database:
        files = {f"{name}.next" if name in POSTPONED else name: content for name, content in files.items()}
    _copy(files, ETC)
    if machine.carries_calls:
        voice_files.install(machine)


def _contents(machine: Machine) -> dict[str, bytes]:
    # machine.conf comes first, because `check_owner` needs it after an interrupted copy.
    paths = [machine.folder / "machine.conf", *machine.folder.glob("[!.]*")]
    files = {path.name: path.read_bytes() for path in paths if path.name not in ("database", "voice")}
    if machine.has("nginx.conf"):
        files["nginx.conf"] = nginx.without_error_logs(files["nginx.conf"].decode()).encode()
    if (machine.shares_instance or machine.carries_calls) and machine.has("apps.yaml"):
        settings = machine.applications()
        listed = settings.values.get("trustedProxies", [])
        if machine.shares_instance and isinstance(listed, list):
            addresses = [address for host in [machine.host, *machine.peers] for address in resolve(host)]
            settings.set("trustedProxies", listed + [address for address in addresses if address not in listed])
        if machine.carries_calls:
            voice_files.add_address(settings, voice_files.own_address(machine))
        files["apps.yaml"] = settings.text.encode()
    return files


def _copy(files: dict[str, bytes], folder: Path) -> None:
    run("install", "-d", "-g", "tandem", "-m", "750", folder)
    for name, content in files.items():
        write(folder / name, content, 0o640, "tandem", backup=True)
    run("ln", "-sfn", PREFIX / "share/tandem/web", folder / "web")


def _check_with(program: str, file: str) -> None:
    with _refusing(file):
        run(*AS_TANDEM, PREFIX / "bin" / program, "--check", "--config", file)


@contextlib.contextmanager
def _refusing(subject: str) -> Iterator[None]:
    try:
        yield
    except Failure as failure:
        raise Failure(f"{failure}\n{subject} was refused. {ETC} is unchanged.") from None
