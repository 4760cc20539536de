"""Gives the folder of an earlier release what `tandemctl init` writes today. The operator's own edits stay."""

from deployment import release
from deployment.machine import Machine
from deployment.system import ETC, STATE, write

# The lines of nginx.conf as earlier releases wrote them, and as they are now.
SITE_CHANGES = {
    "    keepalive 32;\n": "    keepalive 512;\n",
    "$request_time';": """$request_time'\n    ' "$upstream_addr" "$upstream_status"';""",
    "^/api/v1/(contact|do-not-contact)-lists/[^/]+/imports$ {\n": (
        "^/api/v1/(.+[/-](imports|previews)|table-conversions|business-units/.+/history)$ {\n"
    ),
    "proxy_read_timeout 660s;": "proxy_read_timeout 2h;",
}
IMPORT_LIMIT = "        client_max_body_size 1g;\n"


def is_needed(machines: list[Machine]) -> bool:
    return any(release.of_folder(machine) < release.FLOOR for machine in machines)


def apply(machines: list[Machine]) -> None:
    instances = [machine.name for machine in machines if machine.has_node and machine.has("apps.yaml")]
    for machine in machines:
        if machine.has("nginx.conf"):
            site = machine.folder / "nginx.conf"
            write(site, _upgraded_site(site.read_text()))
        if machine.name in instances and "health" not in machine.applications().values:
            settings = machine.applications()
            watched = {"disks": [str(STATE), f"{STATE}/backups"], "certificates": [f"{ETC}/web.pem"]}
            settings.set("health", {"name": machine.name, "instances": instances, **watched})
            settings.save()
        machine.update(name=machine.name, release=str(release.FLOOR))


def _upgraded_site(site: str) -> str:
    for old, new in SITE_CHANGES.items():
        site = site.replace(old, new)
    if "proxy_request_buffering" not in site:
        # Otherwise anyone can fill the disk with uploads, which nginx stores before the applications refuse them.
        site = site.replace(IMPORT_LIMIT, f"{IMPORT_LIMIT}        proxy_request_buffering off;\n")
    return site
