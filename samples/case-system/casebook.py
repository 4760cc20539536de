"""Runs Casebook, a sample case system whose work Tandem routes. Its first start configures Tandem."""

import argparse
import contextlib
import json
import sys
import threading
from pathlib import Path

from case_store import CaseStore
from provision import provision
from tandem_api import ApiError, Json, Tandem
from workspace import Handler, Server, Workspace


def load_settings(options: argparse.Namespace) -> Json:
    file, origin = options.dir / "settings.json", f"http://127.0.0.1:{options.port}"
    if file.exists() and (settings := json.loads(file.read_text()))["origin"] == origin:
        return settings
    admin = Tandem(options.tandem, json.loads(options.tokens.read_text())["admin"])
    settings = provision(admin, options.id, origin, options.agents)
    options.dir.mkdir(mode=0o700, parents=True, exist_ok=True)
    file.write_text(json.dumps(settings))
    return settings


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("--tandem", default="http://127.0.0.1:8080", help="the address of Tandem's applications")
    parser.add_argument("--port", type=int, default=8090, help="Casebook's port on 127.0.0.1")
    parser.add_argument("--dir", type=Path, default=Path(".run/casebook"), help="the folder for cases and credentials")
    parser.add_argument(
        "--tokens", type=Path, default=Path(".run/tokens.json"), help="first start: has the token admin"
    )
    parser.add_argument("--id", default="casebook", help="first start: the case system's id in Tandem")
    parser.add_argument("--agents", nargs="+", default=["alex", "sam"], help="first start: agents of one division")
    options = parser.parse_args()
    try:
        server = Server(("127.0.0.1", options.port), Handler)
    except (OSError, OverflowError) as error:
        sys.exit(f"Casebook cannot listen on port {options.port}: {error}")
    try:
        settings = load_settings(options)
    except (ApiError, OSError) as error:
        sys.exit(f"Casebook cannot configure Tandem, which `make run` starts: {error}")
    server.workspace = Workspace(options.tandem, settings, CaseStore(options.dir / "cases.sqlite"))
    threading.Thread(target=server.workspace.resend_forever, daemon=True).start()
    print(f"Casebook is at {settings['origin']}. Press Ctrl+C to stop it.", flush=True)
    with contextlib.suppress(KeyboardInterrupt):
        server.serve_forever()


if __name__ == "__main__":
    main()
