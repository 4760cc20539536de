"""The check of types in flows, bots, scripts and triggers."""

import pytest
import yaml
from playwright.sync_api import expect

from support.api import pointers
from support.change_history import undelete
from support.flow_authors import Author, call, decide, say
from support.flow_editor_page import FlowEditorPage
from support.flow_runs import Chatter, level_table, step
from support.knowledge import intent, slot
from support.receiver import new_secret
from support.tandemctl import Tandemctl

ASK = step("ask", "ask", text="Account?", answer="digits", saveAs="account", invalid="done")
MISTAKE = step("large", "branch", cases=[{"when": "account == 100", "next": "done"}])


@pytest.fixture
def author(centre):
    return Author(centre)


@pytest.mark.parametrize("body", [{}, {"strictTypes": True}])
def test_a_publication_refuses_only_the_mistakes_that_are_not_live(author, body):
    path = author.save(ASK, MISTAKE)
    assert pointers(author.api.request("POST", f"{path}/publish", body)) == ["/steps/1/cases/0/when"]
    author.api.post(f"{path}/publish", {"strictTypes": False})

    author.save(ASK, say("Thanks"), MISTAKE)
    assert author.api.post(f"{path}/publish", body)["publishedVersion"] == 2
    author.save(ASK, say("{{account + 1}}"), MISTAKE)
    assert pointers(author.api.request("POST", f"{path}/publish", body)) == ["/steps/1/text"]


def test_a_mistake_comes_back_by_a_rollback_only_with_force_but_always_with_its_deleted_flow(centre, author):
    path = author.save(ASK, MISTAKE)
    author.api.force("POST", f"{path}/publish", {})
    author.publish(ASK)

    assert pointers(author.api.request("POST", f"{path}/rollback", {"version": 1})) == ["/steps/1/cases/0/when"]
    author.api.force("POST", f"{path}/rollback", {"version": 1})
    author.api.delete(path)
    undelete(centre.admin, "flows", centre.id("Welcome"))

    assert author.api.get(path)["publishedVersion"] == 3


def test_a_flow_with_a_mistake_is_applied_only_with_force_and_then_runs(stack, centre, author, tmp_path):
    flow = {"id": centre.id("Welcome"), **author.document(ASK, MISTAKE, say("Thanks"))}
    tandemctl, file = Tandemctl(tmp_path, stack.url, stack.token("admin")), yaml.safe_dump({"flows": [flow]})
    assert "never equals" in tandemctl.apply(file, status=1)

    printed = tandemctl.run("apply", "--force", "-f", "-", stdin=file)

    assert "never equals" in printed.stderr
    for check, severity in [({}, "error"), ({"id": flow["id"]}, "warning")]:
        findings = author.api.post("/flow-checks", check | {"document": author.document(ASK, MISTAKE)})["findings"]
        assert [(each["code"], each["severity"]) for each in findings] == [("type", severity)]
    chat = Chatter(centre, flow["id"], centre.queue())
    chat.answer("100")
    chat.ended("completed")
    assert chat.heard() == ["Account?", "Thanks"]
    assert author.api.post(f"/flows/{flow['id']}/rollback", {"version": 1})["publishedVersion"] == 2


def test_types_come_from_tables_actions_bots_and_called_flows(centre, author, crm, knowledge):
    table = decide(level_table(centre, Gold=(centre.queue(), 9)), inputs={"level": "Gold"})
    action = step("find", "dataAction", action=crm.find_action(), saveAs="crm", failure="done")
    asking = intent("pay", "I want to pay", slots=[slot("sum", "How much?", "amount")])
    bot = step("bot", "bot", bot=knowledge.bot(intents=[asking]), saveAs="request", agent="done")
    called = author.publish(
        step("which", "branch", cases=[{"when": "customer.id == null", "next": "done"}]),
        step("back", "end", outputs={"known": True}),
        name="Called",
    )

    for source, right, wrong in [
        (table, "route.priority + 1", "route.queue + 1"),
        (action, "crm.count + size(crm.matches)", "crm.count.trim()"),
        (bot, "request.sum > 5", "request.sum > '5'"),
        (call(called, saveAs="check"), "!check.known", "check.known + 1"),
    ]:
        assert author.findings(source, say("{{" + right + "}}")) == []
        assert author.findings(source, say("{{" + wrong + "}}")) == ["type /steps/1/text"]


def test_the_editor_shows_a_mistake_at_its_field_until_it_is_corrected(centre, author, people):
    path = author.save(ASK, MISTAKE)
    editor = FlowEditorPage(people.signed_in(centre.user("Ada", ["rulesAuthor"]), f"/automation{path}?step=large"))

    expect(editor.field("When")).to_have_accessible_description(
        "Line 1, column 9: a value of type string never equals one of type int; "
        "convert one with int(), double() or string()."
    )
    editor.button("Publish").click()
    expect(editor.page.get_by_role("tab", name="Problems")).to_have_attribute("aria-selected", "true")
    editor.step("large").click()
    editor.field("When").fill("int(account) == 100")
    expect(editor.page.get_by_role("tab", name="Problems")).to_have_text("Problems")
    editor.publish(1)


@pytest.mark.parametrize("kind", ["bots", "agent-scripts", "triggers"])
def test_a_new_mistake_is_refused_and_a_live_one_prevents_no_edit(centre, knowledge, receiver, kind):
    paying = intent("pay", "I want to pay", slots=[slot("sum", "How much?", "amount")], reply="{{sum + ' euros'}}")
    blocks = [
        {"type": "field", "name": "age", "label": "Age"},
        {"type": "text", "text": "An adult", "when": "fields.age >= 18"},
    ]
    named = {"name": "Example", "division": centre.division}
    target = {"events": ["created"], "url": receiver.url, "secret": new_secret()}
    document, pointer = {
        "bots": (knowledge.bot_document([paying]), "/intents/0/reply"),
        "agent-scripts": (named | {"pages": [{"id": "a", "title": "A", "blocks": blocks}]}, "/pages/0/blocks/1/when"),
        "triggers": (named | target | {"condition": "item.priority == '5'"}, "/condition"),
    }[kind]
    id = centre.id("Example")
    path, batch = f"/{kind}/{id}", {"entries": [{"kind": kind, "id": id, "document": document}]}

    assert pointers(centre.admin.request("PUT", path, document)) == [pointer]
    [entry] = centre.admin.post("/app-configuration/apply", batch)["items"]
    assert [error["pointer"] for error in entry["errors"]] == [pointer]

    centre.admin.force("PUT", path, document)
    assert centre.admin.put(path, document | {"name": "Changed"})["name"] == "Changed"
    centre.admin.delete(path)
    undelete(centre.admin, kind, id, secrets={"secret": target["secret"]} if kind == "triggers" else {})
    assert centre.admin.get(path)["name"] == "Changed"


def test_a_draft_with_a_new_mistake_is_not_published(centre, knowledge):
    slots = [slot("sum", "How much?", "amount")]
    path = f"/bots/{centre.create('bots', **knowledge.bot_document([intent('pay', 'I want to pay', slots=slots)]))}"
    paying = intent("pay", "I want to pay", slots=slots, reply="{{sum + ' euros'}}")
    centre.admin.put(f"{path}/draft", knowledge.bot_document([paying]))

    assert pointers(centre.admin.request("POST", f"{path}/publish")) == ["/intents/0/reply"]


def test_the_trigger_editor_warns_of_a_mistake(centre, people):
    page = people.signed_in(centre.user("Ada", ["admin"]), "/automation/triggers/~new")

    page.get_by_label("Condition").fill("item.priority == '5'")

    expect(page.get_by_text("a value of type int never equals one of type string")).to_be_visible()
