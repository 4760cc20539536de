"""Replicates an installation whose first machine has the only database and files.

`origin` in machine.conf names that machine until its database and files have been copied.
"""

import re
import shutil
import tempfile
from pathlib import Path

from deployment.documents import Document
from deployment.installation import Installation
from deployment.machine import Machine
from deployment.system import STATE, TANDEMCTL, Failure, run, write

UPSTREAM = re.compile(r"^upstream tandem_apps \{.*?^\}", re.DOTALL | re.MULTILINE)
IMPORTS = re.compile(r"^    location ~ \S*imports.*?^    \}", re.DOTALL | re.MULTILINE)
BALANCING = re.compile(r"^ *proxy_(?:ssl_|connect_|next_).*\n", re.MULTILINE)


def replicate(installation: Installation, floating: str | None, package: Path | None) -> None:
    if not installation.machines[0]["origin"]:
        with installation.edit() as draft:
            _convert(draft, floating)
            # Upgrades with the old files, so that a failure up to here leaves the folder as it was.
            installation.roll_out(package)
        package = None
    elif floating:
        for machine in installation.machines:
            machine.update(floating=floating)
    installation.roll_out(package)

    with installation.edit() as draft:
        origin = draft.machine(draft.machines[0]["origin"])
        name, settings = origin.name, origin.applications()
        settings.set("files", _without_folder(settings))
        settings.save()
        for machine in draft.machines:
            machine.update(origin="")
    installation.roll_out()
    print(f"The installation is replicated. Back up {installation.folder} again: it has new keys.")
    print(f"Point the public name at {installation.machines[0]['floating'] or 'a load balancer'}.")
    print(
        f"After a backup, delete the old database on {name}, by default {STATE}/apps/postgres. No erasure reaches it."
    )


def _convert(draft: Installation, floating: str | None) -> None:
    origin = next((machine for machine in draft.machines if machine.local_database), None)
    if not origin:
        raise Failure("The database is replicated already, or is your own. Nothing was changed.")
    if len(draft.machines) < 3:
        raise Failure("Replication needs three machines. Install three, and restore a backup there.")
    for store in ("archive", "exports"):
        folder = origin.applications().section("files").get(store, {}).get("directory")
        if folder and not Path(folder).is_relative_to(STATE / "shared"):
            raise Failure(f"Every machine will need files.{store}. Move {folder} to S3, or below {STATE}/shared.")
    others = [machine for machine in draft.machines if machine is not origin]
    with tempfile.TemporaryDirectory() as scratch:
        # A new installation on the same machines provides the new keys and settings.
        model = Path(scratch, "model")
        options = [f"--url={origin.applications().values.get('publicUrl')}", f"--dir={model}"]
        options += [f"--floating-address={floating}"] if floating else []
        run(TANDEMCTL, "init", "model", "--machines", ",".join(each.entry for each in [origin, *others]), *options)
        shutil.copytree(model / "certs/database", draft.folder / "certs/database")
        shutil.copy(model / "patroni.yaml", draft.folder)
        add_context(draft.folder, model)
        # The origin comes last, because the others start from its unchanged files.
        for machine in [*others, origin]:
            _convert_machine(machine, origin, Machine(model / "machines" / machine.name))


def add_context(folder: Path, model: Path) -> None:
    contexts = Document(folder / "contexts.yaml")
    if "apps" not in contexts.section("contexts"):
        added = Document(model / "contexts.yaml").section("contexts")["apps"]
        contexts.set("contexts", {"apps": added, **contexts.section("contexts")})
        contexts.save()


def _convert_machine(machine: Machine, origin: Machine, model: Machine) -> None:
    for file in [*origin.folder.iterdir(), model.folder / "database.crt", model.folder / "backup.key"]:
        if file.is_file() and file.stem != origin["node"] and not machine.has(file.name):
            shutil.copy(file, machine.folder)
    if model.is_database_member:
        shutil.copytree(model.folder / "database", machine.folder / "database", symlinks=True)
    machine.update(origin=origin.name, **{key: model[key] for key in ("name", "apps", "databases", "floating")})
    machine.update(backups=origin["backups"], backup_options=origin["backup_options"])
    if machine.carries_calls:
        machine.update(voice=model["apps"])

    settings, wanted = machine.applications(), model.applications()
    wanted.text = wanted.text.replace(f"/{machine.name}.", f"/{machine['node']}.")
    if "s3" not in settings.section("files"):
        settings.set("files", {**settings.section("files"), "database": True})
    if machine is not origin:
        settings.set("files", _without_folder(settings))
        settings.set("voice", None)
        settings.rebind(origin.host, wanted.section("listen")["host"])
    settings.set("listen", wanted.section("listen"))
    settings.set("health", {**settings.section("health"), **wanted.section("health")})
    kept = {key: value for key, value in settings.section("database").items() if key not in ("directory", "programs")}
    settings.set("database", {**kept, **wanted.section("database")})
    settings.save()
    site = machine.folder / "nginx.conf"
    write(site, balanced(site.read_text(), (model.folder / "nginx.conf").read_text()))


def _without_folder(settings: Document) -> dict[str, object]:
    return {key: value for key, value in settings.section("files").items() if key != "directory"}


def balanced(site: str, model: str) -> str:
    """Returns a site that balances as the model does, and keeps the operator's other changes."""
    site, upstreams = UPSTREAM.subn(lambda _: UPSTREAM.findall(model)[0], site)
    site = IMPORTS.sub(lambda _: IMPORTS.findall(model)[0].replace("https://", "http://"), site, count=1)
    options = "".join(f"    {line}" for line in BALANCING.findall(model)).rstrip()
    site, locations = re.subn(r"proxy_pass http://(tandem_apps[^;]*;)", rf"proxy_pass https://\1\n{options}", site)
    if upstreams != 1 or not locations:
        raise Failure("nginx.conf must pass requests to the upstream tandem_apps, as tandemctl init wrote it.")
    return site
