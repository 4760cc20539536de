"""The manual's pictures of an evaluation, its form, a policy, topics and a customer's survey."""

from collections.abc import Callable

from playwright.sync_api import Browser, Page, expect

from support.api import Api, Json
from support.browser import People
from support.centre import Centre
from support.notifications import signing_mailbox
from support.quality import Quality, group, question
from support.site import Site
from support.stack import Stack
from support.survey_links import SurveyLink, survey_action

CHAT = [
    "Hello, I was charged twice for my tent. This is really annoying.",
    "Agent: Thanks for contacting Fernway, my name is Ann. I am sorry to hear that.",
    "Agent: Could you confirm your postcode, please?",
    "It is LS6 2AB. The order is ORD-204817.",
    "Agent: Thank you. I can see both payments, and have refunded the second one.",
    "When will the refund be in my account?",
    "Agent: Within three working days. You will also get a confirmation by email.",
    "Great, thank you. That was very helpful!",
]
OTHER_CHATS = [
    "My gift card does not work at the checkout.",
    "Can I pay with a gift card and a credit card?",
    "How long is a gift card valid?",
    "Where is my order? It should have come on Monday.",
]


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    with Stack() as stack, Centre(stack, site.origin) as centre, People(browser, stack.url, site) as people:
        centre.division = "retail"
        centre.integration = Api(stack.url, stack.token("integration", divisions=[centre.division]))
        quality = Quality(centre)
        quality.queue = centre.queue("Orders")
        quality.program(name="Customer service")
        page = people.signed_in(quality.admin, "/quality/topics", **screen)
        add_ready_made_topics(page)
        save(page, "topics.png")

        form = quality.form(*groups(), name="Chat quality")
        page.goto(f"/quality/forms/{form}")
        expect(page.get_by_text("Live v1")).to_be_visible()
        page.get_by_role("group", name="Did the agent greet").get_by_role("radio", name="Yes").check()
        save(page, "evaluation-form.png")

        interaction = quality.chat(*CHAT)
        quality.chats(*OTHER_CHATS)
        evaluator = quality.evaluator()
        quota = {"form": form, "evaluators": [evaluator.id, quality.evaluator("Omar Haddad").id], "count": 5}
        criteria = {"mediaTypes": ["chat", "email"], "queues": [quality.queue]}
        policy = quality.policy("Weekly review of orders", criteria=criteria, evaluation=quota)
        page.goto(f"/quality/policies/{policy}")
        expect(page.get_by_text("5 of 5 interactions match")).to_be_visible()
        page.get_by_role("heading", name="Which interactions").evaluate(
            "(heading) => heading.closest('section').scrollIntoView()"
        )
        save(page, "quality-policy.png")

        page = people.signed_in(evaluator, f"/quality{quality.assign(interaction, form, evaluator)}", **screen)
        page.get_by_role("group", name="Did the agent greet").get_by_role("button", name="Accept").click()
        page.get_by_role("group", name="Was the request").get_by_role("radio", name="Fully").check()
        page.get_by_role("group", name="How clear").get_by_role("radio", name="4").check()
        page.get_by_role("button", name="Could you confirm your postcode").click()
        expect(page.get_by_text("Draft saved")).to_be_visible()
        save(page, "evaluation.png")

        save(open_survey(quality, people, screen), "survey.png")


def add_ready_made_topics(page: Page) -> None:
    page.get_by_role("button", name="Add topics").click()
    page.get_by_role("menuitem", name="Ready-made topics").click()
    page.get_by_role("button", name="Add", exact=True).click()
    expect(page.get_by_role("link", name="Refund")).to_be_visible()
    expect(page.get_by_text("topics added")).to_be_hidden()


def groups() -> list[Json]:
    def suggested_by(topic: str) -> Json:
        return {"topic": f"retail-{topic}", "whenFound": 0, "whenMissing": 1}

    results = [{"text": text, "value": value} for value, text in enumerate(["No", "Partly", "Fully"])]
    return [
        group(
            "Opening",
            question("greeted", text="Did the agent greet and give their name?", assistance=suggested_by("greeting")),
            question(
                "verified",
                text="Was the customer’s identity checked?",
                fatal=True,
                allowsNotApplicable=True,
                assistance=suggested_by("identity-check"),
            ),
        ),
        group(
            "Solution",
            question("solved", text="Was the request resolved?", type="choice", options=results, critical=True),
            question("next", text="Were next steps agreed?", visibleIf={"question": "solved", "options": [0, 1]}),
            question("clear", text="How clear were the explanations?", type="range"),
            weight=60,
        ),
    ]


def open_survey(quality: Quality, people: People, screen: Json) -> Page:
    centre = quality.centre
    with signing_mailbox(centre, quality.queue) as mail:
        action = survey_action(quality, mail)
        questions = [
            question("rating", text="How satisfied are you with our help?", type="satisfaction", required=True),
            question("recommend", text="How likely are you to recommend Fernway to a friend?", type="nps"),
            question("remarks", text="What could we do better?", type="text"),
        ]
        quality.survey_form(questions=questions)
        quality.policy("Survey after chats", survey=action)
        centre.visitor(centre.deployment(quality.queue, askEmail=True), email=mail.new_customer()).say("Hello")
        quality.agent.api.post(f"/conversations/{centre.accept(quality.agent)}/end")
        [invitation] = mail.expect(1)
    page = people.anonymous(**{**screen, "viewport": {"width": 390, "height": 720}})
    page.goto(SurveyLink(quality, invitation.sent.text).url)
    page.get_by_role("group", name="How satisfied").get_by_role("radio", name="5").check()
    page.get_by_role("group", name="How likely").get_by_role("radio", name="9").check()
    return page
