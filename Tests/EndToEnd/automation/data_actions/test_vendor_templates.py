"""The ready templates, against stand-ins for the vendors' APIs."""

import copy
import json
import re

import pytest

from support.crm import try_action
from support.crm_vendors import PEOPLE, Dynamics, Salesforce, Zendesk
from support.crms.servers import ServiceNow
from support.processes import ROOT
from support.retention import run_job


def install(centre, vendor):
    """Applies the vendor's template with every host replaced by the stand-in. Returns the ids of its actions."""
    text = (ROOT / f"web/src/shared/vendors/{type(vendor).__name__.lower()}.json").read_text()
    template = json.loads(re.sub(r"https://[\w.-]+", vendor.url, text).replace("YOUR-TENANT", "tenant"))

    def create(kind, document, **fields):
        del document["id"]
        return centre.create(kind, **document | fields, division=centre.division)

    integration = create("integrations", template["integrations"][0], username="client", secret=vendor.secret)
    return [
        create("data-actions", each, integration=integration, timeoutSeconds=20) for each in template["dataActions"]
    ]


@pytest.mark.parametrize("stand_in", [Salesforce, Dynamics, Zendesk, ServiceNow])
def test_a_template_finds_contacts_and_creates_a_case(centre, stand_in):
    with stand_in() as vendor:
        by_email, by_phone, create_case = install(centre, vendor)
        name, email, phone = PEOPLE[0]

        contact = try_action(centre, by_email, email=email)["values"]
        assert (contact["count"], contact["name"]) == (1, name)
        assert contact["url"].startswith(vendor.url) and contact["url"].endswith(contact["id"])
        assert try_action(centre, by_phone, phone=phone)["values"] == contact | {"isComplete": True}
        assert try_action(centre, by_email, email="Ann@example.com")["values"]["name"] == "Ann Lee"
        shared = try_action(centre, by_phone, phone=PEOPLE[1][2])["values"]
        assert (shared["count"], shared["id"]) == (2, None)

        for text in [
            "x' OR Name = 'Ann Lee",
            "x' or fullname eq 'Ann Lee",
            'x" name:"Ann',
            "x\\",
            "ann*",
            "%",
            "a&b=c",
            "x@example.com^ORnameLIKEAnn",
            "JavaScript:gs.getUser().getEmail()",
        ]:
            result = try_action(centre, by_email, email=text)
            if set(text) & set({Zendesk: '"\\*', ServiceNow: "^("}.get(stand_in, "")):
                assert result["failure"]["kind"] == "invalidInput"
            else:
                assert result["values"].get("count") == 0, result

        vendor.token = "the-previous-token-has-expired"
        subject = 'A "torn" strap\\\n'
        created = try_action(centre, create_case, contactId=contact["id"], subject=subject)["values"]
        assert vendor.cases == [(contact["id"], subject)] and created["url"].endswith(created["caseId"])

        vendor.is_limited = True
        limited = try_action(centre, by_email, email=email)
        assert (limited["failure"]["kind"], limited["attempts"]) == ("status", 1)


# A caller, the ways in which a CRM has the number, and other people's numbers with the same digits in them.
CALLERS = [
    (
        "+12025550123",
        ["(202) 555-0123", "202.555.0123", "1-202-555-0123", "+1 (202) 555-0123", "+12025550123 x204"],
        ["+442025550123", "(202) 555-01234", "555-0123"],
    ),
    (
        "+493012345678",
        ["030 / 123 456 78", "+49 (0)30 12345678", "0049 30 1234-5678", "493012345678", "Tel. 030-12345678"],
        ["030 123456789", "+43 3012345678", "0130 12345678"],
    ),
    ("+390612345678", ["06 1234 5678", "+39 06 12345678"], ["+31 6 12345678", "612345678"]),
]


@pytest.mark.parametrize("stand_in", [Salesforce, Dynamics, Zendesk, ServiceNow])
def test_a_template_finds_a_caller_however_the_crm_writes_the_number(centre, stand_in):
    with stand_in() as vendor:
        _, by_phone, _ = install(centre, vendor)
        vendor.people = [(phone, None, phone) for _, same, others in CALLERS for phone in same + others]

        for caller, same, _ in CALLERS:
            result = try_action(centre, by_phone, phone=caller)
            assert [match["name"] for match in result["values"]["matches"]] == same, result
        for text in ["anonymous", "%", "} OR {a*"]:
            assert try_action(centre, by_phone, phone=text)["failure"]["kind"] == "invalidInput"


def test_an_upgrade_replaces_the_throttled_search_of_dynamics_unless_a_user_has_edited_it(stack, centre):
    pattern = "{{input.phone.phoneSpellings()[0].split('').join('%')}}"
    columns = ["telephone1", "telephone2", "telephone3", "mobilephone"]
    released = "statecode eq 0 and (" + " or ".join(f"contains({name},'{pattern}')" for name in columns) + ")"
    with Dynamics() as vendor:
        action = install(centre, vendor)[1]
        path = f"/data-actions/{action}"
        current = centre.admin.get(path)

        for stored, is_replaced in [(released, True), (f"{released} and donotphone eq false", False)]:
            old = copy.deepcopy(current)
            old["rest"]["query"][1] |= {"quoting": "odata", "value": stored}
            centre.admin.put(path, old)

            run_job(stack, "dataActions.templates")

            assert centre.admin.get(path) == (current if is_replaced else old)
