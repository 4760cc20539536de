"""Scheduled backups: which machines take them, and their timer.

If one machine has the only database, the next two take backups too, through that machine's nginx. `site` and
`site_host` in their machine.conf name it.
"""

from pathlib import Path

from deployment import remote
from deployment.machine import Machine, host_of, resolve
from deployment.system import ETC, Failure, run, write

KEY = "backup.key"
FURTHER_MACHINES = 2
OVERRIDE = Path("/etc/systemd/system/tandem-backup.service.d/site.conf")


def are_taken(machine: Machine) -> bool:
    return machine.has(KEY) and machine["backups"] != "off"


def lacking(nodes: list[Machine]) -> list[Machine]:
    """Returns the machines that should take backups, but have no key."""
    wanted = [machine for machine in nodes if machine.has("apps.yaml")]
    if len(wanted) == 1 and wanted[0]["backups"] != "off":
        wanted += [machine for machine in nodes if machine not in wanted][:FURTHER_MACHINES]
    return [machine for machine in wanted if not machine.has(KEY) and machine["backups"] != "off"]


def provide(nodes: list[Machine]) -> str | None:
    """Gives each machine in a folder what its backups need. Returns the name of the machine with a new key, if any."""
    machines = lacking(nodes)
    if not machines:
        return None
    # Earlier backups open only with their key, which the operator may have put on a machine directly.
    known = [(machine.folder / KEY).read_text() for machine in nodes if machine.has(KEY)]
    key = next(filter(None, known or (remote.read(machine, ETC / KEY) for machine in nodes)), None) or run("age-keygen")
    first = next(machine for machine in nodes if machine.has("apps.yaml"))
    for machine in machines:
        write(machine.folder / KEY, key)
        if not machine.has("apps.yaml"):
            _connect(machine, first)
    return None if known else machines[0].name


def _connect(machine: Machine, first: Machine) -> None:
    """The links follow a renewal. The site's own certificate is trusted, because its authority may be unknown here."""
    for link, target in (("tokens.key", "tokens.key"), ("site.pem", "web.pem")):
        (machine.folder / link).unlink(missing_ok=True)
        (machine.folder / link).symlink_to(f"../{first.folder.name}/{target}")
    machine.update(site=str(first.applications().values.get("publicUrl")), site_host=first.host)
    machine.update(backup_options=machine["backup_options"] or first["backup_options"])


def check(machine: Machine) -> None:
    if machine.has_node and machine.has("apps.yaml") and not machine.has(KEY) and machine["backups"] != "off":
        raise Failure(
            f"{machine.name} has no {KEY}. Copy another machine's into its folder, or create one with age-keygen. "
            f"{ETC} is unchanged."
        )


def activate(machine: Machine) -> None:
    if machine["site"] and not machine.has("apps.yaml"):
        # The public name may not lead to the site from inside the network.
        hosts = "".join(f"{address} {host_of(machine['site'])}\n" for address in resolve(machine["site_host"]))
        write(ETC / ".site-hosts", hosts, 0o644)
        write(ETC / ".site", f"apps={machine['site']}\nauthority={ETC}/site.pem\n")
        OVERRIDE.parent.mkdir(exist_ok=True)
        write(
            OVERRIDE, f"[Service]\nEnvironmentFile={ETC}/.site\nBindReadOnlyPaths={ETC}/.site-hosts:/etc/hosts\n", 0o644
        )
    else:
        OVERRIDE.unlink(missing_ok=True)
    run("systemctl", "daemon-reload")
    run("systemctl", "enable" if are_taken(machine) else "disable", "--now", "tandem-backup.timer")
