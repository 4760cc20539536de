"""The recorded values that an upgrade changes on purpose. Each has its entry in CHANGELOG.md."""

import re

from support.api import Json

# A pattern for the value's place, which is the request's path followed by the fields; its old value; its new value.
CHANGES: list[tuple[str, Json, Json]] = [
    (r"/campaigns/.*/dialing/detectsMachines", True, False),
    # Their addresses are on lists that the campaigns do not name.
    (r"/conversations/(c-8g65rfdf15y58sd561ek91zsm1|c-g3tyq56yr1t3db3t5m5wmp8tk2)/campaign/isBlocked", False, True),
    (r"/quality-policies/.*/survey/quietDays", 0, 7),
    (r"/trunks/.*/verifiesReturnPath", False, None),
]


def upgraded(recorded: Json, place: str) -> Json:
    """Returns a recorded response as this release must give it."""
    if isinstance(recorded, dict):
        return {key: upgraded(value, f"{place}/{key}") for key, value in recorded.items()}
    if isinstance(recorded, list):
        return [upgraded(item, f"{place}/{index}") for index, item in enumerate(recorded)]
    return next((new for pattern, old, new in CHANGES if recorded == old and re.fullmatch(pattern, place)), recorded)
