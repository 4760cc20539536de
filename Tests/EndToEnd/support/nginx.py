"""A real nginx in front of a server."""

import contextlib
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

from support.api import is_ready
from support.ports import reserve_port
from support.processes import ROOT, Child, program
from support.waiting import until


def site_on_loopback(folder: Path, upstream_port: int) -> tuple[str, str]:
    """Returns the site that `tandemctl init` writes, moved to loopback ports without TLS, and its URL."""
    command = [program("tandemctl"), "init", "acme", "--url=https://tandem.example.com", "--machines=192.0.2.1"]
    subprocess.run(command, cwd=folder, check=True, capture_output=True)
    site, address = next(folder.rglob("nginx.conf")).read_text(), f"127.0.0.1:{reserve_port()}"
    for pattern, replacement in {
        r"listen \[.*|ssl_.*": "",
        "/var/log/nginx": str(folder),
        "listen 80;": f"listen 127.0.0.1:{reserve_port()};",
        "listen 443 .*": f"listen {address};",
        ":8080;": f":{upstream_port};",
    }.items():
        site, count = re.subn(pattern, replacement, site)
        assert count, pattern
    return site, f"http://{address}"


@contextlib.contextmanager
def nginx(folder: Path, site: str, url: str) -> Iterator[None]:
    """Runs nginx with `site` in its `http` block, and waits until `url` is ready."""
    folders = "".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    (folder / "nginx.conf").write_text(
        "daemon off; master_process off; pid nginx.pid; error_log stderr; events {}"
        f"http {{ access_log off; {folders} {site} }}"
    )
    child = Child([ROOT / ".build/nginx/usr/sbin/nginx", "-p", folder, "-c", "nginx.conf"], folder / "nginx.log")

    def is_listening() -> bool:
        child.check_running()
        return is_ready(url)

    try:
        until(is_listening, "nginx to listen")
        yield
    finally:
        child.stop()
