"""What this release changes about an installation's calls and payments. CHANGELOG.md describes each change."""

from collections.abc import Collection
from urllib.parse import urlsplit

from deployment.emergency_table import EMERGENCY_NUMBERS
from deployment.settings import Change, Json, Settings, change

ENCRYPT_TRUNKS = "Give them both first. If nobody else can read a trunk's connection, list it in --private-trunks."
COMMON_EMERGENCY_NUMBERS = "112 911 999"
# A gateway's domains, the fields that only its charges have, and what it charged in the currencies that change.
GATEWAYS = {
    "Adyen": (
        ("adyen.com", "adyenpayments.com"),
        ("merchantAccount", "shopperInteraction"),
        {"IDR": "100 times", "CVE": "100 times", "CLP": "a hundredth of", "ISK": "a hundredth of"},
    ),
    "Checkout.com": (("checkout.com",), ("processing_channel_id", "source"), {"CLP": "a hundredth of"}),
}


def _exposed(peers: list[Json], private: Collection[str] = ()) -> list[str]:
    others = [peer for peer in peers if peer["id"] not in private and not peer.get("isPrivate")]
    return [peer["id"] for peer in others if peer.get("transport") != "tls" or not peer.get("srtp")]


def unencrypted_payments(settings: Settings, private_trunks: Collection[str]) -> list[Change]:
    if not settings.items("/payment-applications"):
        return []
    return change(
        "Card payments stop on trunks without TLS and SRTP.", _exposed(settings.trunks, private_trunks), ENCRYPT_TRUNKS
    ) + change(
        "Card payments stop on calls from desk phones without TLS and SRTP.",
        _exposed(settings.items("/desk-phones")),
        "Give them both first, if their users pay by card.",
    )


def unencrypted_secrets(settings: Settings, private_trunks: Collection[str]) -> list[Change]:
    steps = [step for flow in settings.published_flows.values() for step in flow["steps"]]
    intents = [intent for bot in settings.items("/bots") for intent in bot.get("intents", [])]
    slots = [slot for intent in intents for slot in intent.get("slots", [])]
    if not any(each.get("verifyAction") or each.get("sensitive") for each in steps + slots):
        return []
    return change(
        "Flows and bots ask for no PIN or sensitive answer on these trunks and desk phones without TLS and SRTP.",
        _exposed(settings.trunks, private_trunks) + _exposed(settings.items("/desk-phones")),
        ENCRYPT_TRUNKS,
    )


def emergency_extensions(settings: Settings) -> list[Change]:
    numbers = set(
        EMERGENCY_NUMBERS.get(settings.of("/organization").get("country", ""), COMMON_EMERGENCY_NUMBERS).split()
    )
    # A location's numbers reach the emergency services already.
    numbers -= {number for location in settings.items("/emergency-locations") for number in location["numbers"]}
    return change(
        "Dialling these extensions calls the emergency services.",
        (f"{each['id']} ({each['number']})" for each in settings.items("/phone-numbers") if each["number"] in numbers),
        "Renumber them first, and check the organization's country.",
    )


def default_call_limit(settings: Settings) -> list[Change]:
    """No route tells whether the default applies already, which depends on the age of the database."""
    if any(not limit["divisions"] for limit in settings.items("/call-limits")):
        return []
    condition = ", if this installation has had none" if settings.has("/call-limits") else ""
    return change(
        f"The default call limit starts to apply{condition}: no premium-rate or satellite numbers, and for each user "
        "300 calls an hour, 60 of them abroad. It covers these trunks.",
        (trunk["id"] for trunk in settings.trunks),
        "If you need more, save a call limit without divisions.",
    )


def verified_servers(settings: Settings) -> list[Change]:
    return change(
        "On these trunks, an incoming call can be hung up only if its server has a trusted certificate.",
        (
            f"{trunk['id']} (for {trunk.get('proxy') or trunk['host']})"
            for trunk in settings.trunks
            if trunk.get("transport") == "tls" and not trunk.get("registers") and not trunk.get("verifiesReturnPath")
        ),
        "Add a private authority to voice.sip.authority in apps.yaml first, and place a test call afterwards.",
    )


def corrected_amounts(settings: Settings) -> list[Change]:
    affected = []
    for application in settings.items("/payment-applications"):
        rest, currency = application.get("rest"), application["currency"]
        gateway = _gateway(application["url"], rest) if rest and rest.get("decimals") is None else None
        if gateway and (factor := GATEWAYS[gateway][2].get(currency)):
            affected.append(f"{application['id']} ({gateway} charged {factor} each amount in {currency})")
    return change(
        "These payment applications charge the stated amount.",
        affected,
        "Remove any conversion from their charges and flows, and compare past payments with the gateway's list.",
    )


def _gateway(url: str, rest: Json) -> str | None:
    host, body = f".{urlsplit(url).hostname}", rest["charge"].get("body") or ""
    by_host = [name for name, (domains, _, _) in GATEWAYS.items() if any(host.endswith(f".{each}") for each in domains)]
    by_body = [name for name, (_, fields, _) in GATEWAYS.items() if all(f'"{each}"' in body for each in fields)]
    return next(iter(by_host + by_body), None)


def ended_speech_models(settings: Settings) -> list[Change]:
    return change(
        "These model providers cannot be saved or applied, because OpenAI has ended their speech model.",
        (
            f"{provider['id']} ({provider['speechModel']})"
            for provider in settings.items("/model-providers")
            if provider.get("speechModel", "").startswith(("tts-1", "gpt-4o-mini-tts", "gpt-realtime"))
            and f".{urlsplit(provider['url']).hostname}".endswith(".api.openai.com")
        ),
        "Remove speechModel, and add a second provider for speech.",
    )


def service_records(settings: Settings) -> list[Change]:
    """Only for a release without call limits."""
    return change(
        "These trunks find their server by its SRV records.",
        (trunk["id"] for trunk in settings.trunks if not trunk.get("port") and not settings.has("/call-limits")),
        "To keep the present address, give them a port.",
    )
