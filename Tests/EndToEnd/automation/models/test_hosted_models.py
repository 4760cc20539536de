"""The parameters, reasoning and errors of hosted models."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.action_flow import open_alerts
from support.hosted_models import DIALECTS, HostedModels, completion, error
from support.json_server import Reply
from support.knowledge import REFUND_ANSWER, REFUND_QUESTION, REFUND_SENTENCE
from support.waiting import until, until_equal

ANSWER = "A refund reaches your account in 14 days."
GENERATED = f"{ANSWER}\n\nSource: Returning an item"
FRAGMENT = "Refunds reach your account within 14 days, if the"


@pytest.fixture
def hosted(centre):
    with HostedModels(centre) as hosted:
        hosted.reply("Question:", ANSWER)
        yield hosted


def answering_flow(knowledge, provider):
    return knowledge.flow(knowledge.bot(knowledgeBases=[knowledge.base()], provider=provider, answerMode="generate"))


def check(centre, provider):
    """Returns the errors of a provider's test."""
    return [
        each["error"] for each in centre.admin.post(f"/model-providers/{provider}/test").values() if "error" in each
    ]


def test_each_services_model_answers_and_summarizes_without_settings(centre, knowledge, hosted):
    summary = "The customer asked when refunds reach the account."
    hosted.reply("Transcript:", {"summary": summary})
    base = knowledge.base()

    for name in DIALECTS:
        provider = hosted.provider(name, chatModel=name)
        bot = knowledge.bot(name, knowledgeBases=[base], provider=provider, answerMode="generate")
        chat = knowledge.chat(knowledge.flow(bot, name=name), REFUND_QUESTION)
        assert chat.opening[0] == GENERATED, name
        chat.say("no")
        assert chat.sessions()[0]["summary"] == summary, name

        sent = len(hosted.requests)
        assert (check(centre, provider), len(hosted.requests) - sent) == ([], 2), name

    assert check(centre, hosted.speech_provider(embeddingModel="words")) == []
    hosted.check_requests()


def test_an_incomplete_answer_reaches_no_customer_and_a_run_of_them_alerts(centre, knowledge, hosted):
    provider = hosted.provider()
    chat = knowledge.chat(answering_flow(knowledge, provider))
    defects = [
        (completion(FRAGMENT, "length"), "cut off"),
        (completion(FRAGMENT, "model_length"), "cut off"),
        (completion(f"<think>{ANSWER}"), "cut off"),
        (completion(f"{ANSWER} " * 40), "cut off"),
        (completion(FRAGMENT, "content_filter"), "content filter"),
        (completion(ANSWER, refusal="I cannot help with that."), "refused"),
        (completion(None, reasoning_content=ANSWER), "empty"),
        (completion(""), "empty"),
        (Reply({"choices": []}), "no text"),
        (error(400, "The response was filtered by the content management policy.", "content_filter"), "was filtered"),
        (Reply({"error": {"code": 400, "message": "Upstream rejected it"}}), "Upstream rejected it"),
    ]

    for count, (reply, reason) in enumerate(defects, 1):
        hosted.replies = [reply] * 10
        assert chat.say(REFUND_QUESTION)[0] == REFUND_ANSWER, reason
        assert reason in check(centre, provider)[0]
        assert [alert["title"] for alert in open_alerts(centre)] == ["The chat model of Model is failing"] * (
            count >= 5
        )

    hosted.replies = [completion(json.dumps({"summary": FRAGMENT}), "length")] * 10
    chat.say("no")
    assert REFUND_QUESTION in chat.sessions()[0]["summary"]
    hosted.replies = []
    assert (check(centre, provider), open_alerts(centre)) == ([], [])


def test_a_passing_failure_is_retried_within_the_time_limit(centre, hosted):
    provider = hosted.provider()
    limited = error(429, "Rate limit reached", "rate_limit_exceeded", **{"retry-after-ms": "20", "Retry-After": "60"})

    for replies, is_answered, left in [
        ([limited, Reply({"error": {"message": "Upstream failed"}})], True, 0),
        ([error(409, "Conflict"), error(529, "Overloaded")], True, 0),
        ([error(503, "Overloaded")] * 4, False, 1),
        ([error(429, "Later", **{"Retry-After": "60"})] * 2, False, 1),
        ([error(429, "You exceeded your current quota", "insufficient_quota")] * 2, False, 1),
    ]:
        hosted.replies = replies
        assert (check(centre, provider) == [], len(hosted.replies)) == (is_answered, left)


def test_a_refused_account_is_paused_and_explained_without_its_key(centre, knowledge, hosted):
    flow = answering_flow(knowledge, hosted.provider())
    chat = knowledge.chat(flow)
    gemini_key = {
        "code": 400,
        "message": "API key not valid. Please pass a valid API key.",
        "status": "INVALID_ARGUMENT",
    }

    for reply, explanation in [
        (error(401, f"Incorrect API key provided: {hosted.key}.", "invalid_api_key"), "Incorrect API key provided"),
        (error(400, "Your credit balance is too low to access the API."), "Your credit balance is too low"),
        (error(404, "The API deployment does not exist.", "DeploymentNotFound"), "DeploymentNotFound: The API"),
        (Reply([{"error": gemini_key}], 400), "INVALID_ARGUMENT: API key not valid"),
    ]:
        hosted.replies = [reply]
        assert chat.say(REFUND_QUESTION)[0] == REFUND_ANSWER
        [alert] = open_alerts(centre)
        assert explanation in alert["detail"] and hosted.key not in alert["detail"]

        hosted.provider(voice=str(reply.status))
        assert (chat.say(REFUND_QUESTION)[0], open_alerts(centre)) == (GENERATED, [])


def test_a_filtered_message_does_not_take_the_model_from_other_customers(centre, knowledge, hosted):
    # The request then has the word by which the last refusal is recognized.
    text = f"{REFUND_SENTENCE}\n\nYour review of the item appears after moderation."
    base = knowledge.base(articles={"returns": ("Returning an item", text)})
    flow = knowledge.flow(knowledge.bot(knowledgeBases=[base], provider=hosted.provider(), answerMode="generate"))
    angry, other = knowledge.chat(flow), knowledge.chat(flow)

    for reply in [
        error(400, "The prompt was filtered.", "content_filter", "prompt"),
        error(500, "ContentPolicyViolationError: The prompt was filtered. content_policy_fallback=None"),
        Reply({"error": {"code": 403, "message": "chat requires moderation. Your input was flagged."}}, 403),
    ]:
        hosted.replies = [reply]
        assert angry.say(REFUND_QUESTION)[0] == f"{text}\n\nSource: Returning an item"
        assert (hosted.replies, open_alerts(centre)) == ([], [])
        assert other.say(REFUND_QUESTION)[0] == GENERATED


@pytest.mark.parametrize(
    ("count", "length", "refusal"),
    [
        (10, 2000, error(400, "The batch size should not be larger than 10.", "InvalidParameter")),
        (32, 2000, Reply({"message": "batch size > maximum allowed batch size 32", "type": "Validation"}, 413)),
        (64, 400, error(500, "input is too large to process. increase the physical batch size")),
    ],
    ids=["ten texts", "32 texts", "short texts"],
)
def test_articles_get_embeddings_from_a_server_with_small_limits(centre, knowledge, hosted, count, length, refusal):
    hosted.synonyms = {"luggage": "baggage", "limit": "allowance", "garage": "parking"}
    hosted.embedding_refusal = lambda texts: refusal if len(texts) > count or max(map(len, texts)) > length else None
    base = knowledge.base()
    phrasings = [f"Question {number}" for number in range(15)]
    for id in ("parking", "lounges", "hotels"):
        knowledge.article(base, id, id.title(), "Follow the signs. " * 60, phrasings=phrasings)

    knowledge.base(articles={}, provider=hosted.provider(chat=False, embeddings=True))

    until_equal(
        lambda: knowledge.found(base, "luggage limit") + knowledge.found(base, "garage"), ["baggage", "parking"]
    )
    assert open_alerts(centre) == []


def test_a_transcription_model_that_takes_no_language_works_at_a_url_with_a_query(centre, hosted):
    provider = hosted.speech_provider(url=f"{hosted.url}/v1?api-version=preview", speechModel=None)
    hosted.replies = [error(400, "This parameter is not supported.", "unsupported_parameter", "language")]

    assert check(centre, provider) == []

    assert [sorted(request.parts) for request in hosted.transcribed()] == [
        ["file", "language", "model"],
        ["file", "model"],
    ]
    assert hosted.requests[0].query == {"api-version": "preview"}


def hints(request):
    return {name: part.get_content() for name, part in request.parts.items() if name not in ("file", "model")}


def test_a_transcription_model_gets_the_language_in_the_field_that_it_reads(centre, hosted):
    assert check(centre, hosted.speech_provider(transcriptionModel="gpt-transcribe", speechModel=None)) == []
    assert list(map(hints, hosted.transcribed())) == [{"languages[]": "en"}]

    for name, first_reply, forms in [
        ("refusing", error(400, "Use 'languages' instead.", "unsupported_parameter", "language"), 2),
        ("ignoring", Reply({"text": "", "languages": [{"code": "de"}]}), 1),
    ]:
        provider = hosted.speech_provider(transcriptionModel=name, speechModel=None)
        hosted.requests.clear()
        hosted.replies = [first_reply]

        assert check(centre, provider) + check(centre, provider) == []

        assert list(map(hints, hosted.transcribed())) == [{"language": "en"}] + [{"languages[]": "en"}] * forms
        hosted.check_requests()


def test_the_test_names_a_window_that_cuts_long_prompts(centre, hosted):
    result = centre.admin.post(f"/model-providers/{hosted.provider(chatModel='small_window')}/test")

    assert "error" not in result["chat"]
    assert "to 2050" in result["longPrompt"]["error"] and "OLLAMA_CONTEXT_LENGTH" in result["longPrompt"]["error"]


def test_a_summary_of_a_prompt_that_the_server_has_cut_is_not_used(knowledge, hosted):
    summary = "The customer asked about refunds."
    hosted.reply("Transcript:", {"summary": summary})
    provider = hosted.provider(chatModel="small_window")
    flow = knowledge.flow(knowledge.bot(knowledgeBases=[knowledge.base()], provider=provider))

    for questions, is_used in [(1, True), (30, False)]:
        chat = knowledge.chat(flow, REFUND_QUESTION)
        for _ in range(questions):
            chat.say(f"{REFUND_QUESTION} " * 20)
        chat.say("no")

        assert (chat.sessions()[0]["summary"] == summary) == is_used


def test_a_provider_gets_no_more_requests_than_its_limits(centre, hosted):
    provider = hosted.provider(requestsPerMinute=1)
    assert check(centre, provider) == []
    assert "limit of requests a minute" in check(centre, provider)[0] and len(hosted.requests) == 1

    hosted.provider(concurrentRequests=1)
    hosted.fault = "slow"
    with ThreadPoolExecutor() as pool:
        first = pool.submit(check, centre, provider)
        until(lambda: len(hosted.requests) == 2, "the first request")
        hosted.provider(concurrentRequests=1, timeoutSeconds=1)
        refusal = check(centre, provider)
        hosted.fault = None
        assert first.result() == []
    assert "limit of concurrent requests" in refusal[0] and hosted.prompts().count("Hello") == 2


def test_a_bot_sends_a_table_without_its_bars(knowledge, hosted):
    table = "| Zone | Price |\n|---|--:|\n| Europe | £5 |\n| Asia | £9 |"
    base = knowledge.base(articles={"shipping": ("Shipping prices", table)})
    expected = "Zone: Europe; Price: £5\nZone: Asia; Price: £9\n\nSource: Shipping prices"
    hosted.reply("Question:", table.replace("| Asia | £9 |", ""))

    for fields, text in [
        ({}, expected),
        ({"provider": hosted.provider(), "answerMode": "generate"}, expected.replace("Zone: Asia; Price: £9\n", "")),
    ]:
        flow = knowledge.flow(knowledge.bot(knowledgeBases=[base], **fields))
        assert knowledge.chat(flow, "Shipping prices for Europe?").opening[0] == text
