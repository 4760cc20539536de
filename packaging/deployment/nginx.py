"""Adds Tandem's site to the machine's nginx."""

import re
import shutil
from pathlib import Path

from deployment.system import ETC, Failure, run, write

MAIN = Path("/etc/nginx/nginx.conf")
OVERRIDE = Path("/etc/systemd/system/nginx.service.d/tandem.conf")
# For each worker. An open widget or desktop takes two, and Debian allows 768.
CONNECTIONS = 30_000


def check(trial: Path) -> None:
    if not shutil.which("nginx"):
        raise Failure("Install nginx first.")
    (trial / "main.conf").write_text(f"pid {trial}/pid; events {{}} http {{ include {trial}/nginx.conf; }}")
    run("nginx", "-t", "-q", "-c", trial / "main.conf")


def with_raised_limits(text: str) -> str:
    """Returns nginx's main configuration with enough connections and files. Higher limits stay."""
    limits = [
        ("worker_connections", CONNECTIONS, r"^[^#\n]*\bevents\s*\{", "\\g<0>\n\t{};"),
        ("worker_rlimit_nofile", 2 * CONNECTIONS, r"\A", "{};\n"),
    ]
    for name, least, place, insertion in limits:
        found = re.search(rf"^[^#\n]*\b{name}\s+(\d+)", text, re.MULTILINE)
        if not found:
            text = re.sub(place, insertion.format(f"{name} {least}"), text, count=1, flags=re.MULTILINE)
        elif int(found[1]) < least:
            text = text[: found.start(1)] + str(least) + text[found.end(1) :]
    return text


def without_error_logs(site: str) -> str:
    """Returns a site whose servers log no errors, unless they choose a log. An error has its request's query string."""
    parts = re.split(r"(?m)^(?=[ \t]*server\s*\{)", site)
    for index, server in enumerate(parts[1:], 1):
        if not re.search(r"(?m)^[^#\n]*\berror_log\s", server):
            parts[index] = server.replace("{", "{\n    error_log /dev/null;", 1)
    return "".join(parts)


def activate() -> None:
    run("ln", "-sfn", ETC / "nginx.conf", "/etc/nginx/conf.d/tandem.conf")
    before = MAIN.read_text()
    write(MAIN.resolve(), with_raised_limits(before), 0o644, backup=True)
    try:
        run("nginx", "-t", "-q")
    except Failure as failure:
        write(MAIN.resolve(), before, 0o644)
        raise Failure(f"{failure}\nnginx refuses its configuration, and was not reloaded.") from None
    OVERRIDE.parent.mkdir(exist_ok=True)
    # Debian's unit stays down after a crash, or if a machine's name could not be resolved at boot.
    if write(OVERRIDE, "[Unit]\nStartLimitIntervalSec=0\n\n[Service]\nRestart=on-failure\nRestartSec=2\n", 0o644):
        run("systemctl", "daemon-reload")
    run("systemctl", "reload-or-restart", "nginx")
