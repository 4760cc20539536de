"""Deploys an installation, and upgrades one of an earlier release: it asks first, and raises the floor last."""

import contextlib
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from deployment import backups, changes, file_changes, folder_upgrade, placement, release, remote
from deployment.installation import Installation
from deployment.settings import Change, Settings, change
from deployment.system import Failure, retry

FLOOR_PATH = "/cluster/version-floor"


@dataclass(frozen=True)
class Choices:
    is_accepted: bool
    keeps_rollback: bool
    private_trunks: list[str]


class Upgrade:
    def __init__(self, installation: Installation, has_data: bool, package: Path | None, choices: Choices) -> None:
        self._installation = installation
        self._package = package
        self._choices = choices
        self._has_data = has_data
        target = release.of_package(package) if package else max(map(remote.installed_release, installation.machines))
        if target > release.FLOOR:
            raise Failure(
                "This tandem-deploy is older than the release. Install the package here. Nothing was changed."
            )
        self._status = self._read_status() if self._has_data else None
        if self._status and self._status["floor"] > target and package:
            raise Failure(f"{package} cannot run at version floor {self._status['floor']}. Nothing was changed.")
        self._is_this_release = target == release.FLOOR
        has_old_nodes = self._status and any(node["newest"] < release.FLOOR for node in self._status["nodes"])
        self._is_from_earlier = bool(has_old_nodes) or folder_upgrade.is_needed(installation.machines)
        self._is_floor_low = self._status["floor"] < release.FLOOR if self._status else self._is_from_earlier

    @property
    def is_due(self) -> bool:
        """Whether machines with data get this release, or have it but not yet its floor."""
        return self._has_data and self._is_this_release and (self._is_from_earlier or self._is_floor_low)

    def run(self) -> None:
        """Without a due upgrade, this is an ordinary deployment."""
        installation = self._installation
        if self._choices.private_trunks and not (self._has_data and self._is_this_release):
            raise Failure("--private-trunks is for an upgrade to this release. Nothing was changed.")
        if self._is_this_release and self._is_from_earlier:
            file_changes.require_startable(installation.nodes)
        if self.is_due and (expected := self._changes()):
            changes.confirm(expected, self._choices.is_accepted)
        key_holder = self._prepare_folder() if self._is_this_release else None
        notice = key_holder and (
            f"Backups are encrypted with {installation.folder}/machines/{key_holder}/{backups.KEY}. No backup opens "
            f"without it: back up {installation.folder} again, away from the machines."
        )
        try:
            installation.private_trunks = self._choices.private_trunks
            installation.roll_out(self._package)
            if self.is_due:
                self._finish()
        finally:
            if notice:
                print(notice)

    def _read_status(self) -> Any:
        """Returns None if no node responds, because a deployment may be what mends them."""
        for machine in self._installation.nodes:
            with contextlib.suppress(Failure):
                return self._installation.cluster(machine).get(FLOOR_PATH)
        return None

    def _changes(self) -> list[Change]:
        found = self._changes_of_settings() + self._changes_of_machines() if self._is_from_earlier else []
        if self._is_floor_low and not self._choices.keeps_rollback:
            statement = f"The version floor rises to {release.FLOOR} at the end. No earlier release runs afterwards."
            found.append(Change(statement, [], "To postpone that, and what needs the floor, add --keep-rollback."))
        return found

    def _changes_of_settings(self) -> list[Change]:
        problem = "No machine has the applications."
        for machine in self._installation.machines:
            try:
                if machine.has("apps.yaml"):
                    settings = Settings.read(self._installation.applications(machine).get_all)
                    break
            except Failure as failure:
                problem = str(failure)
        else:
            statement = "The settings could not be read, so calls, payments, campaigns and flows were not checked."
            return [Change(statement, [problem], "Start the applications and try again, or read CHANGELOG.md.")]
        if unknown := set(self._choices.private_trunks) - {trunk["id"] for trunk in settings.items("/trunks")}:
            raise Failure(f"--private-trunks: there is no trunk {', '.join(sorted(unknown))}. Nothing was changed.")
        return changes.in_settings(settings, self._choices.private_trunks)

    def _changes_of_machines(self) -> list[Change]:
        nodes, shards = self._installation.nodes, []
        with contextlib.suppress(Failure):
            shards = self._installation.cluster().get("/cluster/shards")["items"]
        zones = placement.zones_of(nodes)
        moving = len(placement.lacking_copies(shards, zones) or placement.crowded(shards, zones))
        return [
            *file_changes.verified_databases(self._installation.machines),
            *change(
                "These machines start to take a daily backup, and keep each for 14 days.",
                (machine.name for machine in backups.lacking(nodes)),
                "They need the space in /var/lib/tandem/backups. backups=off in a machine.conf prevents that.",
            ),
            *change(
                "Shards are copied, so that each is on several machines and in as many zones as possible.",
                [f"{moving} of {len(shards)} shards"] if moving else [],
                "The centre keeps working meanwhile.",
            ),
            *change(
                "This machine still has the only database. If its disk is lost, the last backup remains.",
                (machine.name for machine in nodes if machine.local_database and len(nodes) >= placement.COPIES),
                "Add --replicate to copy it to three machines.",
            ),
        ]

    def _prepare_folder(self) -> str | None:
        installation = self._installation
        if not folder_upgrade.is_needed(installation.machines) and not backups.lacking(installation.nodes):
            return None
        with installation.edit() as draft:
            if folder_upgrade.is_needed(draft.machines):
                folder_upgrade.apply(draft.machines)
            return backups.provide(draft.nodes)

    def _finish(self) -> None:
        installation = self._installation
        cluster = installation.cluster()

        def require_upgraded() -> None:
            placement.require_whole(cluster.get("/cluster/shards")["items"])
            if old := [node["id"] for node in cluster.get(FLOOR_PATH)["nodes"] if node["newest"] < release.FLOOR]:
                raise Failure(f"An earlier release runs on {', '.join(old)}.")

        retry(require_upgraded, "all nodes to be upgraded and healthy")
        placement.complete(cluster, placement.zones_of(installation.nodes))
        for machine in filter(backups.are_taken, installation.nodes):
            remote.take_first_backup(machine)
        if self._choices.keeps_rollback:
            print(f"The version floor stays. Deploy without --keep-rollback to raise it to {release.FLOOR}.")
            return
        for machine in installation.machines:
            remote.require_ready(machine)
        retry(require_upgraded, "all nodes to be upgraded and healthy")
        cluster.post(FLOOR_PATH, {"floor": release.FLOOR})
        print(f"The version floor is now {release.FLOOR}.")
