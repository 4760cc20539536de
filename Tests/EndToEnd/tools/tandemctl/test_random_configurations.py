"""Whatever was accepted can be restored, exported and applied, also if forced changes have broken references.

CONFIGURATION_SEEDS=0-99 tries more configurations, and CONFIGURATION_CHANGES=1000 larger ones.
"""

import copy
import json
import os
import random
import re
from pathlib import Path

import pytest
import yaml

from support.backups import back_up, restore
from support.every_kind import apply_every_kind
from support.stack import Stack
from support.tandemctl import Tandemctl

FIRST_SEED, LAST_SEED = map(int, os.environ.get("CONFIGURATION_SEEDS", "0-0").split("-"))
CHANGES = int(os.environ.get("CONFIGURATION_CHANGES", "30"))


def texts(value):
    """Yields the container and the key of every text within a value."""
    for key, item in value.items() if isinstance(value, dict) else enumerate(value):
        if isinstance(item, dict | list):
            yield from texts(item)
        elif isinstance(item, str) and key not in ("id", "name"):
            yield value, key


class Administrator:
    """Forces one random change at a time, and keeps those that are accepted. It changes no address of a server."""

    def __init__(self, ctl, api, seed):
        self.api, self.random, self.accepted = api, random.Random(seed), []
        self.secrets = yaml.safe_load((ctl.folder / "secrets.yaml").read_text())
        self.documents = {}
        for plane in ("configuration", "app-configuration"):
            for kind in api.get(f"/{plane}/catalogue")["items"]:
                items = api.get(f"/{plane}/documents", kind=kind["id"], limit=500)["items"]
                self.documents[kind["id"]] = {item.pop("id"): item for item in items}

    def make_changes(self):
        for _ in range(CHANGES):
            self.change()
        assert len(self.accepted) > CHANGES / 3

    def change(self):
        kind = self.random.choice([kind for kind, items in self.documents.items() if items])
        id = self.random.choice(list(self.documents[kind]))
        action = self.random.choice([self.duplicate] * 2 + [self.redirect, self.link_queues, self.move, self.delete])
        action(kind, id, copy.deepcopy(self.documents[kind][id]))

    def duplicate(self, kind, id, document):
        new = f"{self.random.choice('az')}{self.random.randrange(10_000)}"
        secrets = self.secrets.get(re.sub("-(.)", lambda letter: letter[1].upper(), kind), [])
        own = [item | {"id": new} for item in secrets if item["id"] == id]
        renamed = {field: new for field in ("name", "username", "subject") if field in document}
        if self.save(kind, new, document | renamed | (own[0] if own else {})):
            self.documents[kind][new] = document | renamed
            secrets += own

    def redirect(self, kind, id, document):
        """Replaces a text that is the id of a document by another id of that kind."""
        choices = [
            (container, key, other)
            for container, key in texts(document)
            for items in self.documents.values()
            if container[key] in items
            for other in items
            if other != container[key]
        ]
        if choices:
            container, key, container[key] = self.random.choice(choices)
            self.save(kind, id, document)

    def link_queues(self, *_):
        id, other = self.random.sample(list(self.documents["queues"]), 2)
        for source, target in ((id, other), (other, id)):
            queue = copy.deepcopy(self.documents["queues"][source])
            if self.random.random() < 0.3:
                queue["overflow"] = {"action": "queue", "whenNoAgents": "flowOut", "queue": target}
            else:
                queue["routing"]["stages"].setdefault("direct", {})["backupQueue"] = target
            self.save("queues", source, queue)

    def move(self, kind, id, document):
        self.save(kind, id, document | {"division": self.random.choice(["north", "south"])})

    def delete(self, kind, id, _):
        if kind not in ("organization", "utilization", "members"):
            self.save(kind, id, None)

    def save(self, kind, id, document):
        entry = {"kind": kind, "id": id} | ({"document": document} if document else {"delete": True})
        if not self.api.force("POST", "/app-configuration/apply", {"entries": [entry], "replace": True})["applied"]:
            return False
        self.accepted.append(entry)
        if document:
            self.documents[kind][id] = document
        else:
            del self.documents[kind][id]
        return True


@pytest.mark.parametrize("seed", range(FIRST_SEED, LAST_SEED + 1))
def test_a_random_configuration_is_restored_exported_and_applied(seed, tmp_path):
    (tmp_path / "inputs").symlink_to(Path(__file__).parent / "inputs")
    with Stack() as source:
        ctl = Tandemctl(tmp_path, source.url, source.token("admin"))
        empty = ctl("export", "-o", "json")
        ctl("apply", "-f", "inputs/base.yaml")
        apply_every_kind(ctl)
        administrator = Administrator(ctl, source.admin, seed)
        administrator.make_changes()
        export = ctl("export", "-o", "json")
        back_up(source, tmp_path)
    kept = {kind: {item["id"] for item in json.loads(export)[kind]} for kind in administrator.secrets}
    secrets = {kind: [item for item in administrator.secrets[kind] if item["id"] in ids] for kind, ids in kept.items()}
    (tmp_path / "secrets.yaml").write_text(json.dumps(secrets))

    target = Stack()
    # A restore keeps the time zone that the organization has.
    target.time_zone = None
    with target:
        ctl = Tandemctl(tmp_path, target.url, target.token("admin"))
        restore(target, tmp_path)
        assert ctl("export", "-o", "json") == export
        assert ctl.apply(export, "--replace").startswith("unchanged")

        ctl.apply(empty, "--prune", "--replace")
        ctl.apply(export, "--secrets", "secrets.yaml", "--replace", "--force")
        assert json.loads(ctl("export", "-o", "json")) == json.loads(export)
