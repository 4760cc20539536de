"""Agent scripts and screen pops through the API."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from support.api import pointers, refused
from support.feed import postgres_client
from support.scripts import button, case_button, create_pop, create_script, field, page, ready_agent, start_chat, text
from support.waiting import until


class Handling:
    """An agent in a conversation whose queue has a script with these pages."""

    def __init__(self, centre, *pages, **attributes):
        self.queue = centre.queue()
        create_script(centre, *pages, queues=[self.queue])
        self.agent = ready_agent(centre, "Ann Lee", self.queue)
        self.path = f"/conversations/{start_chat(centre, self.queue, **attributes)}"
        centre.accept(self.agent)

    def guidance(self):
        return self.agent.api.get(f"{self.path}/guidance")

    def send(self, **step):
        return self.agent.api.request("POST", f"{self.path}/script", {"page": "start", **step})

    def step(self, **step):
        return self.agent.api.post(f"{self.path}/script", {"page": "start", **step})


def texts(view):
    return [block["text"] for block in view["blocks"] if "text" in block]


def test_all_mistakes_are_reported_at_once(centre, other_centre, crm):
    mistakes = [
        ("text", text("Hello\n{{custmer.name}}")),
        ("text", text("{{fields.missing}}")),
        ("text", text("{{fields.pin}}")),
        ("text", text("{{results.find.cardNumber}}")),
        ("when", text("Hello", when="1 +")),
        ("url", text("Hello", url="https://crm.example")),
        ("options", field("kind", input="choice")),
        ("name", field("kind")),
        ("name", field("two words")),
        ("message", field("pin", sensitive=True, check="size(value) == 4")),
        ("page", button("next", page="nowhere")),
        ("action", button("call", action="missing")),
        ("inputs/colour", button("find", action=crm.find_action(), inputs={"colour": "red"})),
        ("inputs/subject", button("create", action=crm.case_action(), inputs={"contactId": "1"})),
    ]
    for url in ["javascript:alert(1)", "{{attributes.url}}", "https://crm{{attributes.a}}/", "//crm.example/"]:
        mistakes.append(("url", {"type": "link", "label": "Record", "url": url}))
    pages = [page("start", *(block for _, block in mistakes)), page("island")]
    script = {"name": "Bad", "division": centre.division, "queues": [other_centre.queue()], "pages": pages}

    response = centre.admin.request("PUT", f"/agent-scripts/{centre.id('bad')}", script)

    expected = [f"/pages/0/blocks/{index}/{member}" for index, (member, _) in enumerate(mistakes)]
    assert sorted(pointers(response)) == sorted(["/queues/0", "/pages/1", *expected])
    assert "custmer at line 2, column 3" in response.text
    preview = centre.admin.post("/agent-script-preview", {"id": "bad", **script})
    assert sorted(problem["pointer"] for problem in preview["problems"]) == sorted(pointers(response))


def test_fields_are_checked_before_the_page_turns(centre):
    cases = [
        (field("name", required=True), " ", "Ada"),
        (field("amount", input="number", check="value <= 100", message="Too much."), "100.5", "99"),
        (field("count", input="number"), "nan", ""),
        (field("day", input="date"), "2027-02-30", "2028-02-29"),
        (field("mail", input="email"), "ada@", "ada@example.org"),
        (field("kind", input="choice", options=["A"]), "B", "A"),
        (field("agreed", input="checkbox", required=True), "false", "true"),
    ]
    hidden = [
        field("why", required=True, when="fields.count > 1"),
        button("vip", page="end", when="has(attributes.vip)"),
    ]
    start = page(
        "start",
        *(case[0] for case in cases),
        *hidden,
        field("by", initial="{{agent.firstName}}"),
        button("next", page="end"),
    )
    work = Handling(
        centre, start, page("end", text("{{fields.by}} in {{queue.name}}: {{fields.amount}}{{attributes.absent}}"))
    )
    bad, good = ({case[0]["name"]: case[column] for case in cases} for column in (1, 2))

    assert set(pointers(work.send(button="next", values=bad))) == {f"/values/{name}" for name in bad}
    refused(work.send(button="vip", values=good), 409)
    assert texts(work.step(button="next", values=good)) == ["Ann in Support: 99"]
    assert work.step(button="next")["page"] == "end"
    assert texts(work.step(page="end", move="back")) == [*good.values(), "Ann"]
    assert set(texts(work.step(move="restart"))) == {"", "Ann"}


def test_an_unsafe_action_runs_once_unless_the_agent_confirms(centre, crm):
    start = page("start", case_button(crm.case_action()), field("subject"), text("{{results.create.caseId}}"))
    work = Handling(centre, start, crmId="c1")
    press = {"button": "create", "values": {"subject": '"{{1}}', "contactId": "c2"}}

    crm.fault = "slow"
    with ThreadPoolExecutor() as pool:
        presses = [pool.submit(work.step, **press) for _ in range(3)]
        until(lambda: sum(each.done() for each in presses) >= 2, "all but one press to return")
        crm.fault = None
    assert sorted(each.result()["blocks"][0]["status"] for each in presses) == ["running", "running", "succeeded"]
    assert texts(work.step(**press))[-1] == "case-1"
    refused(work.send(**press, calls=1), 409)
    assert crm.cases == [{"id": "case-1", "contactId": "c1", "subject": '"{{1}}'}]

    crm.fault = "hangUp"
    assert work.step(**press, calls=1, confirmed=True)["blocks"][0]["status"] == "unknown"
    crm.fault = None
    refused(work.send(**press, calls=2), 409)
    for _ in range(2):
        assert texts(work.step(**press, calls=2, confirmed=True))[-1] == "case-2"
    assert work.step(move="restart")["blocks"][0]["status"] == "cleared"
    refused(work.send(**press, calls=3), 409)


def test_a_failure_has_its_page_and_sensitive_values_are_not_stored(stack, centre, crm):
    account, card = centre.id("account"), centre.id("card")
    crm.add_contact("Ada", account=account, cardNumber=card)
    find = button("find", action=crm.find_action(), inputs={"account": "{{fields.account}}"}, failurePage="sorry")
    work = Handling(
        centre, page("start", field("account", sensitive=True), find, text("{{results.find.name}}")), page("sorry")
    )

    assert texts(work.step(button="find", values={"account": account})) == ["Ada"]
    stored = postgres_client(stack, "pg_dump", "--table=script_states")
    assert "Ada" in stored and account not in stored and card not in stored
    crm.fault = "malformed"
    assert work.step(button="find", calls=1)["page"] == "sorry"


def test_script_values_and_record_follow_a_transfer_and_only_the_handling_agent_acts(centre):
    work = Handling(centre, page("start", button("next", page="end")), page("end", field("order")), crmId="a/b?c#d &")
    create_pop(centre, "https://crm.example", work.queue)
    work.step(button="next")
    work.step(page="end", values={"order": "42"})
    billing = centre.queue("Billing")
    ann, work.agent = work.agent, ready_agent(centre, "Ben", billing)
    refused(work.send(), 404)

    ann.api.post(f"{work.path}/transfer", {"queue": billing})
    until(lambda: centre.offers(work.agent), "the offer")
    refused(work.send(), 403)
    centre.accept(work.agent)

    assert texts(work.step(page="end")) == ["42"]
    assert work.guidance()["recordUrl"] == "https://crm.example/records/a%2Fb%3Fc%23d%20%26"
    refused(ann.api.request("POST", f"{work.path}/script", {"page": "end"}), 403)
    assert pointers(work.agent.api.request("PUT", f"{work.path}/contact", {"contact": "c9"})) == ["/contact"]
    create_script(centre, page("billing", field("order")), name="Billing", queues=[billing])
    script = work.guidance()["script"]
    assert (script["page"], texts(script)) == ("billing", ["42"])
    second = {"name": "Second", "queues": [billing], "pages": [page("start")]}
    assert pointers(centre.admin.request("PUT", f"/agent-scripts/{centre.id('second')}", second)) == ["/queues/0"]


@pytest.mark.parametrize("is_own", [True, False])
def test_an_attribute_chooses_a_script_of_the_same_division(centre, other_centre, is_own):
    named = create_script(centre if is_own else other_centre, page("named"), name="Named")
    guidance = Handling(centre, page("start"), script=named).guidance()
    assert (guidance["script"]["page"], "warning" in guidance) == (("named", False) if is_own else ("start", True))


def test_a_visitor_chooses_neither_script_nor_record(centre):
    queue = centre.queue()
    create_pop(centre, "https://crm.example", queue)
    agent = ready_agent(centre, "Ann", queue)
    attributes = {"script": create_script(centre, page("start")), "crmId": "c1", "crmMatches": '[{"id": 1}, {"id": 2}]'}
    centre.visitor(centre.deployment(queue), attributes=attributes).say("Hello")

    assert agent.api.get(f"/conversations/{centre.accept(agent)}/guidance") == {
        "details": [],
        "matches": [],
        "openOnAccept": False,
    }


def test_a_computed_amount_is_shown_in_cents(centre):
    handling = Handling(centre, page("start", text("Refund {{19.9 * 3.0}} EUR of €{{99.9}}")))

    assert "Refund 59.70 EUR of €99.90" in str(handling.guidance())


def test_a_script_gets_a_claimed_customers_record_only_after_the_agents_confirmation(centre):
    queue, email = centre.queue(), centre.email("maya")
    maya = centre.customer("Maya Chen", emails=[email], segment="gold")
    until(lambda: centre.admin.get("/customers", email=email)["items"], "the address to be known")
    line = text("{{customer.id}}/{{customer.name}}/{{customer.segment}}/{{customer.email}}")
    create_script(centre, page("start", line), queues=[queue])
    create_pop(centre, centre.origin, queue, details=[{"label": "Proposed", "value": "{{customer.name}}"}])
    agent = ready_agent(centre, "Ann Lee", queue)
    claim = {"mediaType": "chat", "queue": queue, "customer": {"email": email}, "customerUnverified": True}
    path = f"/conversations/{centre.integration.post('/conversations', claim)['id']}"
    centre.accept(agent)

    guidance = agent.api.get(f"{path}/guidance")
    assert texts(guidance["script"]) == [f"///{email}"]
    assert "Maya Chen" in str(guidance["details"])

    agent.api.put(f"{path}/customer", {"customer": maya})
    assert texts(agent.api.get(f"{path}/guidance")["script"]) == [f"{maya}/Maya Chen/gold/{email}"]


def test_a_script_reads_a_name_with_the_surname_first(centre):
    chat = Handling(centre, page("start", text("{{customer.firstName}}/{{customer.name}}")), visitorName="Berg, Anna")

    assert texts(chat.guidance()["script"]) == ["Anna/Anna Berg"]
