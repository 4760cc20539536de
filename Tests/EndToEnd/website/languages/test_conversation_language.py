"""Where a conversation's language comes from, and what follows it."""

import pytest
from playwright.sync_api import expect

from support.api import Api, pointers
from support.arabic_centre import open_in_language
from support.flow_runs import publish_flow, step
from support.queue_flows import END, choose_flows
from support.sms import expect_received, serve
from support.waiting import until_equal
from support.widget_page import WidgetPage

GERMAN = {"Topic?": "Thema?", "Orders": "Bestellungen", "Bills": "Rechnungen", "Urgent?": "Dringend?"}


@pytest.fixture
def language(centre):
    """Saves customer languages, which all divisions share, and deletes them after the test."""
    saved = []

    def save(tag, **fields):
        centre.admin.put(f"/customer-languages/{tag}", fields)
        saved.append(tag)

    yield save
    for tag in saved:
        centre.admin.delete(f"/customer-languages/{tag}")


def settings(centre, deployment, accepted):
    site = Api(centre.url, origin=centre.origin)
    return site.call("GET", f"/widget/deployments/{deployment}", headers={"Accept-Language": accepted})


def topic_flow(centre, queue, **fields):
    options = [{"label": "Orders"}, {"label": "Bills"}, {"label": "Deutsch", "language": "de"}]
    return publish_flow(
        centre,
        step("menu", "menu", text="Topic?", options=options, invalid="agent"),
        step("urgent", "ask", text="Urgent?", answer="yesNo", saveAs="urgent", invalid="agent"),
        step("agent", "transfer", queue=queue),
        **fields,
    )


def expect_question(visitor, text, *choices):
    until_equal(lambda: visitor.texts()[-1], text)
    assert [reply["label"] for reply in visitor.messages()[-1]["quickReplies"]] == list(choices)


def test_a_widget_offers_its_languages_and_falls_back_on_its_own(centre):
    queue = centre.queue()
    open_to_all = centre.deployment(queue, "All", translations={"de": {"Help": "Hilfe"}})
    limited = centre.deployment(queue, "Limited", language="fr", languages=["de"])

    def shown(deployment, accepted):
        found = settings(centre, deployment, accepted)
        return found["language"], found["title"], found["topics"][0]["label"]

    assert shown(open_to_all, "xh, fr;q=0.2, de-ch;q=0.8") == ("de-CH", "Chatten Sie mit uns", "Hilfe")
    assert shown(open_to_all, "xh, *, ;;q=,de;q=0") == ("en", "Chat with us", "Help")
    assert shown(limited, "ja, en")[:2] == ("fr", "Discutez avec nous")
    assert settings(centre, limited, "de")["languages"] == ["de", "fr"]
    wrong = centre.admin.get(f"/web-deployments/{limited}") | {"language": "French", "translations": {"DE": {"a": "b"}}}
    assert pointers(centre.admin.request("PUT", f"/web-deployments/{limited}", wrong)) == [
        "/language",
        "/translations/DE",
    ]


def test_a_flow_without_translations_stays_as_it_is(centre):
    queue = centre.queue()
    visitor = centre.visitor(centre.deployment(queue, flow=topic_flow(centre, queue)), language="de")
    visitor.say("Hallo")
    expect_question(visitor, "Topic?", "Orders", "Bills", "Deutsch")
    visitor.say("Bills")
    expect_question(visitor, "Urgent?", "Yes", "No")


def test_an_option_or_the_visitor_changes_the_language_during_a_flow(centre):
    queue = centre.queue()
    deployment = centre.deployment(queue, flow=topic_flow(centre, queue, translations={"de": GERMAN}))
    by_option, by_widget = (centre.visitor(deployment, language="ja") for _ in range(2))
    conversations = [visitor.say("Hello") for visitor in (by_option, by_widget)]
    for visitor in (by_option, by_widget):
        expect_question(visitor, "Topic?", "Orders", "Bills", "Deutsch")

    by_option.say("Deutsch")
    by_widget.api.put("/widget/language", {"language": "de"})
    by_widget.say("Bills")

    for visitor, conversation in zip((by_option, by_widget), conversations, strict=True):
        expect_question(visitor, "Dringend?", "Ja", "Nein")
        assert centre.conversation(conversation)["attributes"]["language"] == "de"


def test_the_language_of_a_customers_record_chooses_the_flows(centre):
    queue, address = centre.queue(), centre.email("greta")
    centre.customer("Greta", emails=[address], divisions=[centre.division], attributes={"language": "de-AT"})
    flow = topic_flow(centre, queue, translations={"de": GERMAN})
    visitor = centre.visitor(centre.deployment(queue, flow=flow, routeByClaim=True), email=address)
    visitor.say("Hallo")
    expect_question(visitor, "Thema?", "Bestellungen", "Rechnungen", "Deutsch")


@pytest.mark.parametrize("through_flow", [False, True])
def test_agents_with_the_languages_skill_come_first_and_others_after_a_wait(centre, language, through_flow):
    queue, skill = centre.queue(), centre.create("skills", "Swahili", kind="language")
    language("sw", skill=skill, skillWaitSeconds=3600)
    flow = publish_flow(centre, step("agent", "transfer", queue=queue)) if through_flow else None
    deployment = centre.deployment(queue, flow=flow, languages=["sw", "de"])
    agent = centre.agent("Ann", queue)
    centre.connect(agent)
    agent.go_on_queue()

    swahili = centre.visitor(deployment, language="sw-KE").say("Habari")
    centre.wait_for_state(swahili, "waiting")
    german = centre.visitor(deployment, language="de").say("Hallo")
    assert centre.accept(agent) == german
    assert [each["skill"] for each in centre.conversation(swahili)["skills"]] == [skill]

    other_queue = centre.queue("Other")
    centre.admin.put("/customer-languages/sw", {"skill": skill, "skillWaitSeconds": 1})
    other = centre.agent("Bob", other_queue)
    centre.connect(other)
    other.go_on_queue()
    flow = publish_flow(centre, step("agent", "transfer", queue=other_queue), name="Other") if through_flow else None
    brief = centre.visitor(centre.deployment(other_queue, "Other", flow=flow, languages=["sw"]), language="sw").say(
        "Habari"
    )
    assert centre.accept(other) == brief
    assert centre.conversation(brief)["attributes"]["languageSkill"] == skill


def test_an_override_needs_a_known_text_and_its_parameters(centre):
    texts = [
        {"english": "No such text", "text": "x"},
        {"english": "Chatting with {agent}", "text": "Im Chat"},
        {"english": "Send", "text": "{name}"},
        {"english": "{count} card", "text": "Karten", "forms": {"one": "Eine Karte", "dual": "Zwei"}},
    ]
    expected = ["/texts/0/english", "/texts/1/text", "/texts/2/text", "/texts/3/forms/dual"]

    assert pointers(centre.admin.request("PUT", "/customer-languages/de-LI", {"texts": texts})) == expected
    assert pointers(centre.admin.request("PUT", "/customer-languages/German", {})) == ["/id"]


def test_a_regions_override_reaches_the_widget_and_the_rest_falls_back(centre, people, language):
    overrides = {"We are away right now": "Hoi! <b>Mir</b> helfen", "Hello! How can we help?": "Grüezi!"}
    language("de-LI", texts=[{"english": english, "text": text} for english, text in overrides.items()])
    widget = WidgetPage(people.visitor(centre.deployment(centre.queue(), language="en")))
    expect(widget.launcher).to_be_visible()

    widget.page.evaluate("document.documentElement.lang = 'de-LI'")
    widget.open()

    expect(widget.status).to_have_text("Hoi! <b>Mir</b> helfen")
    expect(widget.welcome).to_have_text("Grüezi!")
    expect(widget.panel.get_by_role("button", name="Senden")).to_be_visible()


def test_a_plain_opt_out_of_any_language_is_confirmed_in_it(smsc):
    customer, agent = serve(smsc)

    for text in ("إلغاء الاشتراك", "START", "配信停止。", "START", "Hilfe", "ヘルプ", "SAIR", "Pare"):
        smsc.write(customer, text)

    expect_received(agent, "Hello", "Hilfe", "ヘルプ", "SAIR", "Pare")
    resumed = "You will get messages from us again. Reply STOP to opt out."
    arabic = "لن تصلك رسائل منا بعد الآن. للاستئناف أرسل START"
    japanese = "メッセージの配信を停止しました。再開するには START と返信してください。"
    until_equal(lambda: smsc.texts(customer), [arabic, resumed, japanese, resumed])


def test_an_everyday_word_opts_out_only_on_an_account_of_its_language(smsc):
    customer, _ = serve(smsc, "Olá", routing={"customerLanguage": "pt-BR"})

    smsc.write(customer, "Sair")

    until_equal(lambda: smsc.texts(customer), ["Você não receberá mais nossas mensagens. Responda START para retomar."])


def test_a_widget_without_language_settings_stays_english(centre, people):
    queue = centre.queue()
    url = people.site_page(centre.deployment(queue), "")
    widget = WidgetPage(open_in_language(people.anonymous(locale="de-DE"), url, "fr")).start()

    widget.send("Hallo")

    widget.panel.get_by_role("button", name="Options").click()
    expect(widget.panel.get_by_role("button", name="Download transcript")).to_be_visible()
    expect(widget.panel.get_by_role("button", name="Language")).to_be_hidden()
    [conversation] = centre.conversations(queue, 1)
    assert "language" not in centre.conversation(conversation)["attributes"]


@pytest.mark.parametrize("ender", ["visitor", "agent"])
def test_a_choice_during_the_chat_with_an_agent_applies_to_its_end(centre, ender):
    queue = centre.queue()
    steps = [step("thanks", "say", text="Thanks."), END]
    flow = publish_flow(centre, *steps, kind="afterAgent", translations={"de": {"Thanks.": "Danke."}})
    choose_flows(centre, queue, afterAgentFlow=flow)
    agent = centre.agent("Ann", queue)
    centre.connect(agent)
    agent.go_on_queue()
    visitor = centre.visitor(centre.deployment(queue, language="en"))
    conversation = visitor.say("Hello")
    assert centre.accept(agent) == conversation

    visitor.api.put("/widget/language", {"language": "de"})

    if ender == "visitor":
        visitor.api.post("/widget/end")
        until_equal(lambda: visitor.texts()[-1], "Der Besucher hat den Chat beendet.")
    else:
        agent.api.post(f"/conversations/{conversation}/end")
        until_equal(lambda: visitor.texts()[-1], "Danke.")


def test_an_account_has_a_language_with_keywords_and_translated_replies(centre, smsc):
    queue, customer, french = centre.queue(), smsc.new_customer(), smsc.new_customer()
    centre.customer("Zoé", phones=[french], attributes={"language": "fr"})
    routing = {"queue": queue, "acknowledgement": "Danke.", "customerLanguage": "de"}
    smsc.connect(queue, routing=routing | {"translations": {"fr": {"Danke.": "Merci."}}})

    smsc.write(french, "Bonjour")
    smsc.write(customer, "Hallo")
    until_equal(lambda: (smsc.texts(french), smsc.texts(customer)), (["Merci."], ["Danke."]))
    smsc.write(customer, "hilfe")

    help = "Antworten Sie mit Ihrer Frage, um unser Team zu erreichen. Zum Abmelden antworten Sie mit STOP."
    until_equal(lambda: smsc.texts(customer), ["Danke.", help])
    assert {centre.conversation(id)["attributes"]["language"] for id in centre.conversations(queue, 2)} == {"de", "fr"}


@pytest.mark.parametrize("value", ["Spanish", "vip"])
def test_a_centres_own_value_of_the_attribute_is_kept(centre, value):
    visitor = centre.visitor(centre.deployment(centre.queue()), language="en", attributes={"language": value})
    conversation = visitor.say("Hello")

    visitor.api.put("/widget/language", {"language": "de"})

    assert centre.conversation(conversation)["attributes"]["language"] == value


@pytest.mark.parametrize("browser", ["de", "ja"])
def test_an_english_flow_reads_english_answers_whatever_the_browser(centre, browser):
    queue = centre.queue()
    flow = publish_flow(
        centre,
        step("count", "ask", text="How many do you need?", answer="number", saveAs="count", invalid="agent"),
        step("echo", "say", text="Ordered {{count}}."),
        step("agent", "transfer", queue=queue),
    )
    visitor = centre.visitor(centre.deployment(queue, flow=flow), language=browser)
    visitor.say("Hello")
    until_equal(lambda: visitor.texts()[-1], "How many do you need?")

    visitor.say("twenty")

    until_equal(lambda: visitor.texts()[-1], "Ordered 20.")
