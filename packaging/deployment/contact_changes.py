"""What this release changes about an installation's campaigns, flows and customers. CHANGELOG.md describes each."""

import json
import re
from collections.abc import Callable, Iterator

from deployment.settings import Change, Json, Settings, change

CUSTOMER_FIELD = re.compile(r"(?<![\w.])customer(?:\.\??\w+|\[)")
PERSON = re.compile(r"customer|e-?mail|phone|mobile|callerNumber", re.IGNORECASE)
LAST_STEPS = ("transfer", "end", "disconnect")


def further_lists(settings: Settings) -> list[Change]:
    affected = []
    for campaign in settings.items("/campaigns"):
        named = [*campaign.get("doNotContactLists", []), campaign.get("optOutList")]
        further = [
            each["id"]
            for each in settings.items("/do-not-contact-lists")
            if each["id"] not in named and each.get("division") in (None, campaign.get("division"))
        ]
        if further:
            affected.append(f"{campaign['id']} ({', '.join(further)})")
    return change(
        "These campaigns obey further do-not-contact lists.",
        affected,
        "Name a list that must not apply in ignoredDoNotContactLists afterwards.",
    )


def lists_for_agents(settings: Settings) -> list[Change]:
    """A release without call limits applied lists only to campaigns."""
    stopped = "single messages and survey invitations" + ("" if settings.has("/call-limits") else ", and agents' calls")
    return change(
        f"These do-not-contact lists also stop {stopped}.",
        (each["id"] for each in settings.items("/do-not-contact-lists") if not each.get("campaignsOnly")),
        "Set campaignsOnly on a list that must not, or name it in a request's ignoredDoNotContactLists.",
    )


def providers_for_agents(settings: Settings) -> list[Change]:
    return change(
        "The providers of these do-not-contact lists are also asked before agents' calls.",
        (
            each["id"]
            for each in settings.items("/do-not-contact-lists")
            if each.get("providerUrl") and not each.get("campaignsOnly") and "providerChecksAgents" not in each
        ),
        "Set providerChecksAgents to false on a list whose provider must not be asked.",
    )


def daytime(settings: Settings) -> list[Change]:
    return change(
        "These campaigns call and text only from 09:00 to 20:00 in the contact's time zone, and skip unknown zones.",
        (
            campaign["id"]
            for campaign in settings.items("/campaigns")
            if not campaign.get("callableTimes")
            and not campaign.get("messaging", {}).get("account", "").startswith("mailboxes/")
        ),
        "Give them callable times first, or set anyHour afterwards.",
    )


def machine_detection(settings: Settings) -> list[Change]:
    def hangs_up_unchecked(dialing: Json) -> bool:
        has_agents = dialing.get("mode") not in (None, "preview", "agentless")
        hangs_up = dialing.get("detectsMachines") and dialing.get("onMachine", "hangUp") == "hangUp"
        return bool(has_agents and hangs_up and dialing.get("machineErrorPercent") is None)

    return change(
        "These campaigns no longer detect answering machines.",
        (each["id"] for each in settings.items("/campaigns") if hangs_up_unchecked(each.get("dialing", {}))),
        "To keep that, set detectsMachines and machineErrorPercent.",
    )


def survey_pauses(settings: Settings) -> list[Change]:
    return change(
        "These quality policies invite a customer to a survey at most once in seven days.",
        (
            policy["id"]
            for policy in settings.items("/quality-policies")
            if "survey" in policy and not policy["survey"].get("quietDays")
        ),
        "To invite after every conversation, set quietDays to 0 afterwards.",
    )


def unproved_flows(settings: Settings) -> list[Change]:
    affected = []
    for name, flow in settings.published_flows.items():
        found = (CUSTOMER_FIELD.findall(_without_notes(step)) for step in _steps_without_proof(flow))
        if fields := sorted({field.rstrip("[") for fields in found for field in fields}):
            affected.append(f"{name} ({', '.join(fields)})")
    return change(
        "These flows read the customer before a proof of identity. There, messages have only what the person gave, "
        "customer.verified is false for a caller's number, and a typed address loads no record.",
        affected,
        "Put an authenticate step with a PIN, or identify with verified: true, before the steps that need the record.",
    )


def unproved_steps(settings: Settings) -> list[Change]:
    def named(is_affected: Callable[[Json], bool]) -> Iterator[str]:
        for name, flow in settings.published_flows.items():
            steps = [step["id"] for step in _steps_without_proof(flow) if is_affected(step)]
            if steps and flow.get("kind") not in ("workItem", "visit"):
                yield f"{name} ({', '.join(steps)})"

    def looks_up_person(step: Json) -> bool:
        return step["type"] == "dataAction" and "saveAs" in step and bool(PERSON.search(json.dumps(step.get("inputs"))))

    return change(
        "Messages leave out the results of these data actions until the person has proved the address or number.",
        named(looks_up_person),
        "Prove the identity first, or set tellWithoutProof afterwards where anyone may learn the result.",
    ) + change(
        "These steps record a consent only for an address that is proved, or at which you have reached the person.",
        named(lambda step: step["type"] == "consent" and step.get("action", "record") == "record"),
        "Prove the identity first, or set verified afterwards where earlier steps prove the address.",
    )


def claimed_routes(settings: Settings) -> list[Change]:
    def reads_customer(action_map: Json) -> bool:
        flow = settings.published_flows.get(action_map.get("flow", "")) if action_map["action"] == "flow" else None
        return bool(CUSTOMER_FIELD.search(json.dumps([action_map.get("routes"), flow])))

    return change(
        "These action maps no longer read the record of a customer whose address a visitor has typed.",
        (each["id"] for each in settings.items("/action-maps") if reads_customer(each)),
        "To keep that, set their routeByClaim afterwards.",
    )


def _without_notes(step: Json) -> str:
    return json.dumps({key: value for key, value in step.items() if key != "note"}).replace("\\n", " ")


def _steps_without_proof(flow: Json) -> list[Json]:
    """Returns the steps that a run can reach before a proof. Any text that equals a step's id counts as a path."""
    steps: dict[str, Json] = {step["id"]: step for step in flow["steps"]}
    following = dict(zip(steps, list(steps)[1:], strict=False))
    reached: set[str] = set()
    waiting = [flow.get("start") or next(iter(steps), "")]
    while waiting:
        name = waiting.pop()
        if name in reached or name not in steps:
            continue
        reached.add(name)
        step = steps[name]
        waiting += _texts({key: value for key, value in step.items() if key not in ("id", "type", "next")})
        if not _proves(step) and step["type"] not in LAST_STEPS:
            waiting.append(step.get("next") or following.get(name, ""))
        if any("next" not in option for option in step.get("options", [])):
            waiting.append(following.get(name, ""))
    return [steps[name] for name in reached if not _proves(steps[name])]


def _proves(step: Json) -> bool:
    return bool(step.get("verifyAction") if step["type"] == "authenticate" else step.get("verified") is True)


def _texts(value: object) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, (dict, list)):
        for each in value.values() if isinstance(value, dict) else value:
            yield from _texts(each)


def claimed_treatments(settings: Settings) -> list[Change]:
    if not any(treatment.get("conditions") for treatment in settings.items("/treatments")):
        return []
    return change(
        "In these widgets, a typed address no longer gives the customer's treatment or last agent.",
        (
            widget["id"]
            for widget in settings.items("/web-deployments")
            if widget.get("askEmail") and widget.get("greetVerifiedOnly") is not False
        ),
        "Use a signed identity, or set routeByClaim afterwards.",
    )


def claimed_scripts(settings: Settings) -> list[Change]:
    return change(
        "For a typed address, these agent scripts get only what the person gave, until an agent confirms it.",
        (
            each["id"]
            for each in settings.items("/agent-scripts")
            if CUSTOMER_FIELD.search(json.dumps(each.get("pages")))
        ),
        "Ask agents to press Confirm identity once they have checked it.",
    )


def read_backs(settings: Settings) -> list[Change]:
    steps = [step for flow in settings.published_flows.values() for step in flow["steps"]]
    with_tasks = {step.get("bot") for step in steps if step["type"] == "bot" and step.get("tasks")}
    return change(
        "These bots ask for a confirmation before a task whose data action is not safe to repeat.",
        (bot["id"] for bot in settings.items("/bots") if bot["id"] in with_tasks and "confirms" not in bot),
        'Add the "yes" to the tests of their flows, or set confirms to false.',
    )


def card_masking(settings: Settings) -> list[Change]:
    is_decided = settings.of("/card-masking").get("enabled") or settings.of("/organization").get("cardNumbers")
    return change(
        "Card numbers are masked in new text.",
        [] if is_decided else ["the organization"],
        "To store them as typed, set the organization's cardNumbers to keep.",
    )


def zendesk_statuses(settings: Settings) -> list[Change]:
    return change(
        "These connectors stop setting agents' statuses in Zendesk.",
        (
            connector["id"]
            for connector in settings.items("/crm-connectors")
            if connector.get("vendor") == "zendesk" and connector.get("syncsPresence")
        ),
        "Run Connect Zendesk again afterwards.",
    )
