"""Names what an upgrade changes in one installation, and asks the operator."""

import sys
import textwrap
from collections.abc import Collection

from deployment import call_changes, contact_changes
from deployment.settings import Change, Settings
from deployment.system import Failure

AFFECTED_LIMIT = 50
WIDTH = 116
RULES = (
    call_changes.emergency_extensions,
    call_changes.corrected_amounts,
    call_changes.verified_servers,
    call_changes.service_records,
    call_changes.default_call_limit,
    call_changes.ended_speech_models,
    contact_changes.unproved_flows,
    contact_changes.unproved_steps,
    contact_changes.claimed_routes,
    contact_changes.claimed_treatments,
    contact_changes.claimed_scripts,
    contact_changes.read_backs,
    contact_changes.further_lists,
    contact_changes.lists_for_agents,
    contact_changes.providers_for_agents,
    contact_changes.daytime,
    contact_changes.machine_detection,
    contact_changes.survey_pauses,
    contact_changes.zendesk_statuses,
    contact_changes.card_masking,
)


def in_settings(settings: Settings, private_trunks: Collection[str] = ()) -> list[Change]:
    changes = [change for rule in RULES for change in rule(settings)]
    payments = call_changes.unencrypted_payments(settings, private_trunks)
    return payments + call_changes.unencrypted_secrets(settings, private_trunks) + changes


def describe(changes: list[Change]) -> str:
    lines = []
    for change in changes:
        lines += textwrap.wrap(change.statement, WIDTH, initial_indent="* ", subsequent_indent="  ")
        lines += [f"    - {_printable(each)}" for each in change.affected[:AFFECTED_LIMIT]]
        if len(change.affected) > AFFECTED_LIMIT:
            lines.append(f"    - and {len(change.affected) - AFFECTED_LIMIT} more")
        lines += textwrap.wrap(change.step, WIDTH, initial_indent="  ", subsequent_indent="  ")
    return "\n".join(lines)


def _printable(text: str) -> str:
    return "".join(character if character.isprintable() else "?" for character in text)


def confirm(changes: list[Change], is_accepted: bool) -> None:
    print(f"== What this upgrade changes here\n{describe(changes)}")
    print("CHANGELOG.md also has the changes for reports, imports, and your own programs and files.")
    if is_accepted:
        return
    if not sys.stdin.isatty():
        raise Failure("Nothing was changed. To accept these changes without a terminal, add --yes.")
    print("Continue? [y/N] ", end="", flush=True)
    if sys.stdin.readline().strip().lower() not in ("y", "yes"):
        raise Failure("Nothing was changed.")
