"""Stored data actions stay within the previous release's functions until the version floor is raised."""

import json

import pytest

from support.feed import sql
from support.ports import FIXED_PORT_SECONDS
from support.released import RELEASES, ReleaseStack, absent_providers
from support.retention import run_job
from support.waiting import until_equal

RELEASE = RELEASES / "f35ec9e"

pytestmark = pytest.mark.timeout(FIXED_PORT_SECONDS + 600)


@pytest.mark.usefixtures("fixed_ports")
def test_the_search_of_dynamics_is_corrected_only_at_floor_4():
    pattern = "{{input.phone.phoneSpellings()[0].split('').join('%')}}"
    columns = ["telephone1", "telephone2", "telephone3", "mobilephone"]
    released = "statecode eq 0 and (" + " or ".join(f"contains({name},'{pattern}')" for name in columns) + ")"
    document = json.dumps({"rest": {"query": [{"name": "$filter", "value": released}]}})

    def is_corrected():
        run_job(stack, "dataActions.templates")
        return "phonePatterns" in sql(stack, "SELECT document FROM configuration WHERE id = 'find-caller'")[0]

    with absent_providers(RELEASE), ReleaseStack(RELEASE) as stack, stack.at_released_floor():
        sql(
            stack,
            f"""INSERT INTO configuration (kind, id, version, document, search_text)
            VALUES ('data-actions', 'find-caller', 0, $json${document}$json$, '')""",
        )
        assert not is_corrected()

        until_equal(lambda: stack.admin.get("/cluster/version-floor")["highestPossible"], 4)
        stack.admin.post("/cluster/version-floor", {"floor": 4})
        until_equal(is_corrected, True)
