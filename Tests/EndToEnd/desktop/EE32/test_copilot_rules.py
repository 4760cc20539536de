"""Acceptance checks of the copilot's rules."""

from playwright.sync_api import expect

from support.assist import BAGGAGE, Handled
from support.knowledge import BALANCE, HOURS, intent
from support.scripts import button, create_script, page, ready_agent, text

CANCEL = intent(
    "cancel-contract",
    "I want to cancel my contract",
    "please terminate my subscription",
    "end my contract",
    "how do I cancel the subscription",
    "cancel my plan",
    "I would like to terminate the contract",
)


def test_EE32_check_1_the_agent_who_receives_a_transfer_sees_the_script_of_the_rule(assisted, centre, people):
    billing = centre.queue("Billing")
    script = create_script(centre, page("invoice", text("Ask for the invoice number.")), name="Script B")
    rules = [{"when": "transfer", "queue": billing, "script": script}]
    assisted.copilot(queues=[assisted.queue, billing], suggestionRules=rules)
    chat = assisted.chat("My invoice shows the wrong amount.")
    assert chat.suggest()["items"] == []
    bob = ready_agent(centre, "Bob Stone", billing)

    chat.transfer(billing)

    desktop = assisted.desktop(people, Handled(centre, bob, chat.visitor, centre.accept(bob)))
    expect(desktop.titles).to_have_text(["Script B"])
    expect(desktop.suggestion("Script B")).to_contain_text("after the transfer")
    assert chat.suggest()["items"] == []

    # The first agent's summary follows, and so do its edits.
    chat.propose()
    summary = desktop.log.get_by_role("article", name="Summary by Ann Lee")
    expect(summary).to_contain_text("My invoice shows the wrong amount.")
    chat.agent.api.put(f"{chat.path}/summary", {"text": "Charged twice.", "reason": "Invoice", "resolution": ""})
    expect(summary).to_contain_text("Charged twice.")


def test_EE32_check_2_an_intent_shows_the_article_of_its_rule(assisted, people):
    assisted.knowledge.article(assisted.base, "stay", "Loyalty offer", "Offer three free months.")
    rules = [{"when": "intent", "intent": "cancel-contract", "knowledgeBase": assisted.base, "article": "stay"}]
    assisted.copilot(bot=assisted.knowledge.bot(intents=[CANCEL, BALANCE, HOURS]), suggestionRules=rules)
    chat = assisted.chat("When are you open?")
    assert chat.suggested() == []
    desktop = assisted.desktop(people, chat)

    chat.visitor.say("I need to cancel this contract")

    expect(desktop.titles).to_have_text(["Loyalty offer"])
    expect(desktop.suggestion("Loyalty offer")).to_contain_text("for “Cancel contract”")
    expect(desktop.suggestion("Loyalty offer")).to_contain_text("Offer three free months.")


def test_EE32_check_3_a_launched_script_opens_at_the_page_of_the_rule(assisted, centre, people):
    create_script(centre, page("greeting", text("Say hello.")), name="Standard", queues=[assisted.queue])
    pages = [page("start", text("First page."), button("next", page="refund")), page("refund", text("Offer a refund."))]
    script = create_script(centre, *pages, name="Complaints")
    copilot = assisted.copilot(suggestionRules=[{"when": "start", "script": script, "page": "refund"}])
    desktop = assisted.desktop(people, assisted.chat("Hello"))
    expect(desktop.script).to_contain_text("Say hello.")
    desktop.page.get_by_role("tab", name="Suggestions").click()

    desktop.press("Complaints: Refund", "Open script")

    expect(desktop.script.get_by_role("heading")).to_have_text("Refund")
    expect(desktop.script).to_contain_text("Offer a refund.")
    expect(desktop.script).to_be_focused()
    assert assisted.counts(copilot, "opened", kind="script") == [1]


def test_EE32_check_11_without_the_copilot_there_is_plain_assist_or_nothing(assisted):
    rules = [{"when": "start", "knowledgeBase": assisted.base, "article": "returns"}]
    assisted.copilot(summary=False, predictCodes=False)
    plain = assisted.chat(BAGGAGE)
    assert plain.suggested() == ["baggage"]
    plain.end()
    assert (plain.propose(), plain.summaries()) == ({"codes": []}, [])

    assisted.copilot(suggestionRules=rules, enabled=False)
    off = assisted.chat(BAGGAGE)
    assert off.suggest() == {"isEnabled": False, "canSearch": False, "items": []}
    off.end()
    assert (off.propose(), off.summaries()) == ({"codes": []}, [])
    off.wrap_up(assisted.codes["Advice"])
    assert off.segment()["state"] == "completed"


def test_EE32_check_12_a_rule_with_a_deleted_article_is_flagged_and_not_fired(assisted, centre):
    rules = [{"when": "start", "knowledgeBase": assisted.base, "article": id} for id in ["baggage", "returns"]]
    copilot = assisted.copilot(suggestionRules=rules)
    before = assisted.chat("Hello")
    assert before.suggested() == ["baggage", "returns"]
    assert centre.admin.get(f"/copilots/{copilot}/broken-rules")["items"] == []

    centre.admin.delete(f"/knowledge-bases/{assisted.base}/articles/returns")

    [broken] = centre.admin.get(f"/copilots/{copilot}/broken-rules")["items"]
    assert broken["rule"] == 1 and "returns" in broken["detail"]
    assert assisted.chat("Hello").suggested() == before.suggested() == ["baggage"]
    assert assisted.counts(copilot, "presented") == [3]
