"""Invitations to surveys, and the answers to them."""

from concurrent.futures import ThreadPoolExecutor

from support.api import pointers
from support.notifications import mailbox_fixture, number_fixture
from support.quality import question
from support.report_work import finish
from support.survey_links import SurveyLink, survey_action
from support.waiting import until, until_equal

mail, sms = mailbox_fixture(), number_fixture()

MARKUP = '</textarea><img src=x onerror="alert(1)"> & {{surveyUrl}}'


def invite(quality, mail, **fields):
    """Returns an interaction and the link that its customer has received."""
    quality.policy(survey=survey_action(quality, mail, **fields))
    interaction = quality.chat(customer={"email": mail.new_customer()})
    return interaction, SurveyLink(quality, mail.expect(1)[0].sent.text)


def test_a_link_works_once_and_a_wrong_one_never(centre, quality, mail):
    interaction, link = invite(quality, mail)
    token = link.url.rpartition("/")[2]
    wrong = SurveyLink(quality, link.url[:-1] + ("0" if token[-1] != "0" else "1"))
    assert len(token) >= 22
    assert (wrong.open().status_code, wrong.answer(rating=1).status_code) == (404, 404)
    assert [link.open().status_code for _ in range(2)] == [200, 200]

    with ThreadPoolExecutor() as pool:
        statuses = list(pool.map(lambda rating: link.answer(rating=rating).status_code, range(1, 6)))

    assert sorted(statuses) == [200, 410, 410, 410, 410] and link.open().status_code == 410
    assert quality.detail(interaction)["survey"]["satisfaction"] == statuses.index(200) + 1
    conversations = centre.integration.get("/conversations")["items"]
    assert not any(token in text for each in conversations for _, text in centre.transcript(each["id"]))


def test_invalid_answers_leave_the_link_usable(quality, mail):
    interaction, link = invite(quality, mail)

    for answers in ({}, {"recommend": 9}, {"rating": 6}, {"rating": "four"}, {"rating": 4, "recommend": 11}):
        response = link.answer(**answers)
        assert response.status_code == 422 and "Please answer this question." in response.text

    assert link.answer(rating=4, unknown="x").status_code == 200
    assert quality.detail(interaction)["survey"]["answers"] == [{"question": "Rating?", "answer": "4"}]


def test_text_stays_text_and_card_numbers_are_masked(quality, mail):
    questions = [question("rating", type="satisfaction", required=True), question("remarks", type="text", text=MARKUP)]
    form = quality.survey_form("Markup", heading=MARKUP, thanks=MARKUP, button="<img src=x>", questions=questions)
    interaction, link = invite(quality, mail, form=form)

    pages = [link.open(), link.answer(remarks=MARKUP), link.answer(rating=1, remarks=f"{MARKUP} 4111111111111111")]

    assert [page.status_code for page in pages] == [200, 422, 200]
    assert all("&lt;img" in page.text and "<img" not in page.text for page in pages)
    remarks = quality.detail(interaction)["survey"]["answers"][1]["answer"]
    assert remarks.startswith(MARKUP) and "41111111" not in remarks


def test_an_invitation_keeps_its_form(quality, mail):
    interaction, link = invite(quality, mail)

    quality.survey_form(questions=[question("other", type="text", required=True)])

    assert "Rating?" in link.open().text and link.answer(rating=2).status_code == 200
    assert quality.detail(interaction)["survey"]["satisfaction"] == 2


def test_an_invitation_goes_by_sms_with_a_template(centre, quality, sms):
    def template(text):
        return centre.create("notification-templates", "Invitation", division=centre.division, text=text)

    action = survey_action(quality, sms, template=template("No link"))
    path = f"/quality-policies/{centre.id('Policy')}"
    assert pointers(quality.admin.api.request("PUT", path, quality.document(survey=action))) == ["/survey/template"]
    template("Hello {{contact.name}}: {{surveyUrl}}")
    quality.policy(survey=action)
    phone = sms.new_customer()
    centre.customer("Zoe {{surveyUrl}}", phones=[phone], emails=[centre.email("zoe")])
    until(lambda: centre.admin.get("/customers", email=centre.email("zoe"))["items"], "the address to be known")

    interaction = quality.chat(customer={"email": centre.email("zoe")})

    [text] = until(lambda: sms.texts(phone), "the invitation")
    link = SurveyLink(quality, text)
    assert text == "Hello Zoe {{surveyUrl}}: " + link.url
    assert link.answer(rating=5, recommend=10).status_code == 200
    assert quality.detail(interaction)["survey"]["nps"] == 10


def test_customers_who_are_unknown_recently_invited_or_opted_out_get_no_invitation(centre, quality, mail):
    quality.policy(survey=survey_action(quality, mail))
    regular, opted_out, last = (mail.new_customer() for _ in range(3))
    centre.admin.post("/consents", {"channel": "email", "address": opted_out, "state": "optedOut"})

    unknown = quality.chat()
    _, repeated, refusing, _ = (quality.chat(customer={"email": each}) for each in (regular, regular, opted_out, last))

    assert quality.detail(unknown)["survey"]["omission"] == "The customer has no known email address."
    assert quality.detail(repeated)["survey"]["omission"] == "The customer was invited less than 7 days ago."
    until_equal(lambda: quality.detail(refusing)["survey"].get("delivery"), "optedOut")
    assert sorted(each.sent.to for each in mail.expect(2)) == sorted([regular, last])


def test_a_reopened_conversation_has_one_invitation_until_its_customer_returns(centre, quality, mail):
    eve = quality.evaluator()
    quality.policy(
        survey=survey_action(quality, mail, quietDays=0), evaluation={"form": quality.form(), "evaluators": [eve.id]}
    )
    thread = {"mediaType": "message", "threadKey": "zoe", "customer": {"email": mail.new_customer()}}
    conversation, ann = quality.play("Hello", **thread), quality.agent
    path = f"/conversations/{conversation}"

    def outcome(number):
        """Returns the survey and the number of evaluations of the conversation's newest interaction."""
        until_equal(lambda: len(centre.admin.get(f"{path}/quality-interactions")["items"]), number)
        detail = quality.detail(quality.interaction(conversation))
        survey = detail.get("survey")
        return survey and survey.get("omission", "sent"), len(detail["evaluations"])

    def reopen(*replies):
        ann.api.post(f"{path}/reopen")
        centre.wait_for_state(conversation, "connected")
        for text in replies:
            ann.api.post(f"{path}/messages", {"text": text})
        finish(centre, ann, conversation)

    omitted = "The conversation was reopened, and the customer has already been invited to rate it."
    assert outcome(1) == ("sent", 1)
    reopen("I forgot your voucher.")
    assert outcome(2) == (omitted, 1)
    reopen()
    assert outcome(3) == (None, 0)
    assert quality.play("Another question", **thread) == conversation
    assert outcome(4) == ("sent", 1)
    reopen("One more thing.")
    assert outcome(5) == (omitted, 1)
    assert len(mail.expect(2)) == 2
