"""Tells releases apart by their newest version floor."""

from pathlib import Path

from deployment.machine import Machine
from deployment.system import run

FLOOR = 4
# Stands for the releases that name no floor in their packages, programs and folders.
EARLIER = 3


def parse(text: str) -> int:
    return int(text) if text.strip().isdecimal() else EARLIER


def of_package(package: Path) -> int:
    return parse(run("dpkg-deb", "--field", package.absolute(), "Version-Floor"))


def of_folder(machine: Machine) -> int:
    return parse(machine["release"])
