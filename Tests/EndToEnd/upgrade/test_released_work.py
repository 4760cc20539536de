"""Each release's installation and backup give their answers, and their work continues. Their READMEs describe it."""

import contextlib

import pytest

from support.api import Api, refused
from support.centre import Centre
from support.flow_authors import mistakes_of_type
from support.ports import FIXED_PORT_SECONDS
from support.released import RELEASES, ReleaseStack, absent_providers
from support.released_work import assert_the_mail_is_answered, on_queue
from support.second_factors import STEP, App, after_password
from support.users import User
from support.visitor import message
from support.waiting import until, until_equal

pytestmark = [
    pytest.mark.timeout(FIXED_PORT_SECONDS + 600),
    pytest.mark.usefixtures("fixed_ports"),
    pytest.mark.parametrize("release", ["5f47f1c", "f35ec9e"]),
]


@contextlib.contextmanager
def opened(release, **options):
    with absent_providers(RELEASES / release), ReleaseStack(RELEASES / release, **options) as stack:
        yield stack


def assert_the_flow_has_ended(centre):
    """A restore ends a live chat, and queues a message."""
    conversation = centre.stack.state["flow"]["conversation"]
    is_live = centre.conversation(conversation)["mediaType"] == "chat"
    centre.wait_for_state(conversation, "ended" if is_live else "waiting")
    runs = f"/flow-runs?conversation={conversation}"
    until(lambda: centre.admin.get(runs)["items"][0]["state"] != "running", "the run to end")


def assert_the_flow_continues(centre):
    flow = centre.stack.state["flow"]
    visitor = Api(centre.url, flow["visitor"], flow["origin"])
    visitor.post("/widget/messages", message(flow["answer"]))
    until(lambda: flow["says"] in [each["text"] for each in visitor.get("/widget/messages")["items"]], flow["says"])


def assert_the_work_item_and_team_chat_reach_their_agent(centre):
    state = centre.stack.state
    agent = on_queue(centre, state["workItem"]["agent"])
    assert centre.accept(agent) == state["workItem"]["id"]
    assert state["teamChat"]["text"] in [each["text"] for each in agent.api.get(state["teamChat"]["path"])["items"]]


def assert_the_snoozed_mail_returns_with_its_draft(centre):
    stored = centre.stack.state["snoozed"]
    path = f"/conversations/{stored['conversation']}"
    agent = on_queue(centre, stored["agent"])
    assert stored["conversation"] in str(agent.api.get(f"/agents/{agent.id}/snoozed")["items"])
    agent.api.post(f"{path}/wake")
    centre.wait_for_state(stored["conversation"], "connected")
    assert agent.api.get(f"{path}/mail-draft")["text"] == stored["draft"]


def assert_the_second_factor_is_needed_and_works(centre):
    stored = centre.stack.state["authenticator"]
    username = centre.admin.get(f"/users/{stored['user']}")["username"]
    user = User(centre.url, stored["user"], username, username, centre.stack.state["password"])
    for code in App(centre, stored["key"]).code_in(30), stored["recoveryCode"]:
        api = after_password(user)
        api.post(STEP, {"code": code})
        assert api.get("/session")["user"]["id"] == user.id


def assert_the_invitation_lasts_until_a_restore(centre):
    stored = centre.stack.state["invitation"]
    password = "a password of my own"
    used = Api(centre.url).request("POST", "/password-links/use", {"token": stored["token"], "password": password})
    if centre.stack.is_restored:
        refused(used, 410)
    else:
        assert Api(centre.url).post("/session", {"username": stored["username"], "password": password})["user"]


def assert_the_deleted_setting_comes_back(centre):
    stored = centre.stack.state["deleted"]
    centre.admin.post(stored["restore"], {})
    assert centre.admin.get(stored["path"])["text"] == stored["text"]


# By the key in state.json. A release has only the kinds of work that it knew.
WORK = {
    "mail": assert_the_mail_is_answered,
    "workItem": assert_the_work_item_and_team_chat_reach_their_agent,
    "snoozed": assert_the_snoozed_mail_returns_with_its_draft,
    "authenticator": assert_the_second_factor_is_needed_and_works,
    "invitation": assert_the_invitation_lasts_until_a_restore,
    "deleted": assert_the_deleted_setting_comes_back,
}


@pytest.mark.parametrize("restored", [False, True], ids=["upgraded", "restored"])
def test_the_installation_gives_its_answers_and_its_waiting_work_continues(release, restored):
    with opened(release, restored=restored) as stack, Centre(stack, stack.state["flow"]["origin"]) as centre:
        skipped = stack.state["changedByRestore"] if restored else []
        until_equal(lambda: stack.changed_answers("answers-at-clock.json", skipped), [])
        until_equal(lambda: stack.changed_answers(skipped=skipped), [])
        # A backup has no score tables, which expire and are published again.
        kept = [path for path in skipped if not path.endswith("/scores")]
        assert [path for path in kept if not stack.admin.request("GET", path).is_success] == []

        assert mistakes_of_type(stack.admin) == []
        if restored:
            assert_the_flow_has_ended(centre)
        else:
            assert_the_flow_continues(centre)
        for kind, assert_it_continues in WORK.items():
            if kind in stack.state:
                assert_it_continues(centre)
        refused(stack.admin.request("GET", stack.state["erased"]), 404)


def test_the_installation_gives_its_answers_three_years_later(release):
    with opened(release, days_later=3 * 365) as stack:
        until_equal(stack.changed_answers, [])
        refused(stack.admin.request("GET", stack.state["erased"]), 404)


def test_stored_campaigns_and_surveys_lose_their_unsafe_defaults(release):
    with opened(release) as stack:
        dialing = [one["dialing"] for one in stack.admin.get("/campaigns")["items"] if "dialing" in one]
        surveys = [one["survey"] for one in stack.admin.get("/quality-policies")["items"] if "survey" in one]

    assert {(one["mode"], one["detectsMachines"]) for one in dialing} == {("preview", False), ("predictive", False)}
    assert {one["quietDays"] for one in surveys} == {7}
