"""DNCScrub and data actions behind do-not-contact lists: failures, reuse of answers, and evidence."""

import pytest

from support.action_flow import open_alerts
from support.api import pointers, refused
from support.dncscrub import REGISTERED, WIRELESS, DNCScrub, american_numbers
from support.json_server import JsonServer, Reply
from support.notifications import Notification, number_fixture
from support.waiting import until

pytestmark = pytest.mark.moves_clock
sms = number_fixture()


@pytest.fixture
def service(outbound):
    with DNCScrub(outbound) as service:
        yield service


class Registry(JsonServer):
    """A service with a format of its own. A number's status is CLEAR unless `statuses` has another."""

    def __init__(self, centre):
        super().__init__()
        self.statuses = {}
        place = {"division": centre.division}
        self.document = place | {
            "integration": centre.create("integrations", "Registry", baseUrl=self.url, **place),
            "inputs": [{"name": "nationalNumber"}],
            "rest": {"method": "GET", "path": "/certify/{{input.nationalNumber}}"},
            "outputs": [
                {"name": "allowed", "type": "boolean", "value": "{'CLEAR': true, 'LISTED': false}[body.status]"},
                {"name": "reason", "value": "body.status"},
                {"name": "certificate", "value": "body.id"},
            ],
            "timeoutSeconds": 20,
        }
        self.action = centre.create("data-actions", "Certify", **self.document)

    def respond(self, request):
        return Reply({"status": self.statuses.get("+1" + request.path.split("/")[-1], "CLEAR"), "id": "C-17"})


def answers(centre, id, **query):
    return centre.admin.get(f"/do-not-contact-lists/{id}/checks", **query)["items"]


def texted(sms):
    return sorted(message.to for message in sms.sent())


@pytest.mark.parametrize(
    ("fault", "key", "cause"),
    [("slow", {}, "cannot be asked"), ("garbled", {}, "one result for each"), (None, {"providerToken": "x"}, "401")],
)
def test_a_failing_service_holds_the_campaign_and_loses_no_contact(
    stack, centre, outbound, sms, service, fault, key, cause
):
    numbers = american_numbers(3)
    service.fault = fault
    lists = [service.connect(**key)]
    campaign = outbound.messaging(outbound.contact_list(numbers), sms, "Sale", doNotContactLists=lists).start()

    [alert] = until(lambda: open_alerts(centre), "an alert")
    assert cause in alert["detail"] and not sms.sent()
    service.fault = None
    service.connect()
    stack.advance(seconds=30)

    campaign.wait_complete()
    assert texted(sms) == sorted(numbers)


def test_an_unknown_code_raises_an_alert_and_holds_back_only_its_contact(stack, centre, outbound, sms, service):
    odd, mobile = american_numbers(2)
    service.results = {odd: {"ResultCode": "Q"}, mobile: WIRELESS}
    contacts = outbound.contact_list([odd, mobile, foreign := sms.new_customer()])
    campaign = outbound.messaging(contacts, sms, "Sale", doNotContactLists=[service.connect()]).start()

    assert "unclear" in until(lambda: open_alerts(centre), "an alert")[0]["detail"]
    campaign.wait_results(delivered=1, doNotContact=1)
    assert texted(sms) == [mobile] and foreign not in service.asked()
    del service.results[odd]
    stack.advance(minutes=6)

    campaign.wait_complete()
    assert texted(sms) == sorted([odd, mobile])


def test_an_answer_is_reused_until_its_time_is_over_or_the_list_changes(stack, centre, outbound, sms, service):
    [number] = american_numbers(1)
    # The end of the day's calling hours would end the reuse too.
    settings = {"ignoresCallingHours": True}
    id, contacts = service.connect(settings=settings, providerCacheMinutes=10), outbound.contact_list([number])

    def send(name):
        outbound.messaging(contacts, sms, "Sale", name=name, doNotContactLists=[id]).start().wait_complete()
        return len(service.asked()), len(sms.sent())

    assert [send("First"), send("Second")] == [(1, 1), (1, 2)]
    service.connect(settings=settings | {"project": "OTHER"}, providerCacheMinutes=10)
    assert send("Third") == (2, 3)
    service.results[number] = REGISTERED
    stack.advance(minutes=11)
    assert send("Fourth") == (3, 3)
    assert [one["outcome"] for one in answers(centre, id, q=number)] == ["blocked", "allowed", "allowed"]


def test_any_other_service_is_asked_through_a_data_action(centre, outbound, sms):
    clear, listed, odd = numbers = american_numbers(3)
    with Registry(centre) as registry:
        registry.statuses = {listed: "LISTED", odd: "PENDING"}
        id = outbound.do_not_contact("Registry", providerAction=registry.action)
        campaign = outbound.messaging(outbound.contact_list(numbers), sms, "Sale", doNotContactLists=[id]).start()
        campaign.wait_results(delivered=1, doNotContact=1)

    found = {one["address"]: one for one in answers(centre, id)}
    assert [found[number]["outcome"] for number in numbers] == ["allowed", "blocked", "unclear"]
    assert texted(sms) == [clear] and "C-17" in found[clear]["response"]
    refused(centre.admin.request("DELETE", f"/data-actions/{registry.action}"), 409)
    unfit = centre.create("data-actions", "Unfit", **registry.document | {"outputs": []})
    body = {"name": "Unfit", "division": centre.division, "providerAction": unfit}
    assert pointers(centre.admin.request("PUT", f"/do-not-contact-lists/{centre.id('Unfit')}", body)) == [
        "/providerAction"
    ]


def test_a_corrected_data_action_is_asked_again(centre, outbound, sms):
    [number] = american_numbers(1)
    with Registry(centre) as registry:
        registry.statuses = {number: "LISTED"}
        mistaken = {"outputs": [{"name": "allowed", "type": "boolean", "value": "true"}]}
        centre.create("data-actions", "Certify", **registry.document | mistaken)
        outbound.do_not_contact("Registry", providerAction=registry.action)
        assert Notification(sms, number).expect("doNotContact", "sent", "delivered")["result"] != "doNotContact"

        centre.create("data-actions", "Certify", **registry.document)

        assert Notification(sms, number).expect("doNotContact", "sent", "delivered")["result"] == "doNotContact"


def test_the_evidence_is_exported_stays_in_its_division_and_is_erased(stack, centre, other_centre, service):
    [number] = american_numbers(1)
    service.results[number] = REGISTERED
    path = f"/do-not-contact-lists/{service.connect()}/checks"

    assert centre.admin.post(path, {"address": number})["outcome"] == "blocked"

    assert pointers(centre.admin.request("POST", path, {"address": "12"})) == ["/address"]
    assert number in centre.user("Sue", ["supervisor"]).api.request("GET", f"{path}/export").text
    stranger = other_centre.user("Sam", ["supervisor"]).api
    refused(stranger.request("GET", path), 404)
    shared = service.connect("Shared", division=None, campaignsOnly=True)
    refused(stranger.request("GET", f"/do-not-contact-lists/{shared}/checks"), 403)
    centre.admin.delete(f"/do-not-contact-lists/{shared}")
    stack.admin.post("/contact-erasures", {"address": number})
    assert centre.admin.get(path)["items"] == []
