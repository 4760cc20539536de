"""Declares trunks private as soon as an instance knows that field, so that an upgrade does not stop their payments."""

import argparse
import json
import re

from deployment.machine import Machine
from deployment.system import ETC, TANDEMCTL, run, token_file


def add_option(parser: argparse.ArgumentParser) -> None:
    def ids(text: str) -> list[str]:
        if not re.fullmatch(r"\w[\w.:@-]*(,\w[\w.:@-]*)*", text, re.ASCII):
            raise argparse.ArgumentTypeError("must be ids of trunks, separated by commas")
        return text.split(",")

    purpose = "in an upgrade: trunks whose connections nobody else can read, and which keep taking card payments"
    parser.add_argument("--private-trunks", metavar="LIST", type=ids, default=[], help=purpose)


def declare(machine: Machine, trunks: list[str]) -> None:
    if not trunks:
        return
    print(f"Declaring {', '.join(trunks)} private")
    documents = json.dumps({"trunks": [{"id": trunk, "isPrivate": True} for trunk in trunks]})
    with token_file(ETC) as tokens:
        server = [f"--server={machine['apps']}", f"--authority={ETC}/authority.pem", f"--token-file={tokens}"]
        run(TANDEMCTL, "apply", "-f", "-", *server, stdin=documents)
