"""The configuration and the items of a back office. Half of the items wait in bins, and half in queues."""

import json
import random
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta

from support.api import Api, Json

DAY = 86_400
WORKTYPES = 8
WORKBINS = 20
QUEUES = 4
BATCH = 500
# This many items have the source "audit", at any size.
RARE = 60
RAISE_SECONDS = 30
WORKTYPE = {
    "attributes": [
        {"name": "orderNumber", "type": "text"},
        {"name": "amount", "type": "number"},
        {"name": "product", "type": "text"},
        {"name": "language", "type": "choice", "choices": ["de", "en", "fr"]},
        {"name": "receivedOn", "type": "date"},
    ],
    "defaults": {"queue": "queue-0", "expirationSeconds": 90 * DAY},
    "skills": [{"skill": "claims"}],
    "slaSeconds": 10 * DAY,
    "escalations": [{"atPercentOfSla": 80, "action": "moveToWorkbin", "workbin": "bin-0"}],
    # An item rests for its first day. The test clock then starts re-prioritisation.
    "reprioritise": {
        "intervalSeconds": RAISE_SECONDS,
        "rules": [{"waitingSeconds": DAY, "addPriority": 1, "everySeconds": RAISE_SECONDS, "maximum": 1000}],
    },
}


def in_days(days: float) -> str:
    return f"{datetime.now(UTC) + timedelta(days=days):%Y-%m-%dT%H:%M:%SZ}"


def configure(admin: Api) -> None:
    """Creates the configuration. The agent `ann` sees one queue and two bins."""
    admin.put("/skills/claims", {"name": "Claims"})
    admin.put("/agents/ann", {"name": "Ann", "skills": [{"skill": "claims", "proficiency": 5}]})
    for number in range(QUEUES):
        admin.put(f"/queues/queue-{number}", {"name": f"Queue {number}", "mediaTypes": ["workitem"]})
    admin.put("/queues/queue-0/members/ann", {})
    for number in range(WORKBINS):
        owner = {"kind": "general" if number < 2 else "supervisor"}
        admin.put(f"/workbins/bin-{number}", {"name": f"Bin {number}", "owner": owner})
    for number in range(WORKTYPES):
        admin.put(f"/worktypes/type-{number}", {"name": f"Type {number}", **WORKTYPE})


def item(number: int, total: int, dice: random.Random) -> Json:
    is_binned = number < total // 2
    return {
        "worktype": f"type-{dice.randrange(WORKTYPES)}",
        "name": f"Check the refund of order {number:08}",
        "externalTag": f"CRM-{number:08}",
        "queue": f"queue-{dice.randrange(QUEUES)}",
        **({"workbin": f"bin-{dice.randrange(WORKBINS)}"} if is_binned else {}),
        "priority": dice.randrange(10),
        "dueDate": in_days(dice.uniform(10, 30)),
        "source": "audit" if number % (total // RARE) == 0 else "crm",
        "attributes": {
            "orderNumber": f"A-{number:08}",
            "amount": dice.randrange(100_000) / 100,
            "product": dice.choice(["Washing machine", "Espresso maker", "Garden chair"]),
            "language": dice.choice(["de", "en", "fr"]),
            "receivedOn": f"2030-01-{dice.randrange(1, 29):02}",
        },
    }


def create(admin: Api, numbers: range, total: int) -> None:
    def send(start: int) -> None:
        dice = random.Random(start)
        lines = [json.dumps(item(number, total, dice)) for number in range(start, min(start + BATCH, numbers.stop))]
        headers = {"Content-Type": "application/x-ndjson"}
        response = admin.request("POST", "/workitems/batch?view=ids", content="\n".join(lines), headers=headers)
        for line in response.raise_for_status().text.splitlines():
            if json.loads(line)["status"] != 201:
                raise RuntimeError(f"An item was not created: {line}")

    with ThreadPoolExecutor(8) as pool:
        list(pool.map(send, numbers[::BATCH]))
