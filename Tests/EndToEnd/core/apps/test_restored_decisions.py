"""A restore undoes no decision that keeps data, or that keeps it from someone."""

import httpx
import pytest

from support.api import refused
from support.backups import back_up, restore, roll_back, run_backup
from support.fixtures import own_stack
from support.history import basic_agent
from support.quality import path_of
from support.retention import kinds
from support.stack import Stack
from support.system_emails import account_email, address_of, links_in, mails_to, reader, schedule, send_now, settled
from support.team import TeamChat, colleagues

stack = own_stack()


@pytest.fixture
def go_back(stack, tmp_path):
    def run(*users):
        roll_back(stack, tmp_path)
        run_backup(stack, tmp_path, "accept", "--yes")
        for user in users:
            user.renew_session()

    return run


def test_protections_periods_and_policies_keep_what_they_were_changed_to_keep(stack, quality, tmp_path, go_back):
    protected, released = quality.chats("One", "Two")
    policy = quality.policy(retain={"days": 1})
    stack.admin.put("/retention/team-chat", {"days": 30})
    back_up(stack, tmp_path)
    for interaction in (protected, released):
        stack.admin.put(f"{path_of(interaction)}/protection", {"reason": "Case 17"})
    stack.admin.delete(f"{path_of(released)}/protection")
    quality.policy(retain={"days": 900})
    for kind in ("team-chat", "flow-runs"):
        stack.admin.put(f"/retention/{kind}", {"days": 3000})

    go_back(quality.admin)

    reasons = [quality.interaction(each["conversation"]).get("protection") for each in (protected, released)]
    assert reasons == ["Case 17", None]
    assert stack.admin.get(f"/quality-policies/{policy}")["retain"]["days"] == 900
    assert [kinds(stack)[kind]["days"] for kind in ("team-chat", "flow-runs")] == [3000, 3000]


def test_withdrawn_shares_memberships_and_calendar_links_stay_withdrawn(stack, centre, tmp_path, go_back):
    chat, sam, tia = centre.chat(), basic_agent(centre, "Sam"), basic_agent(centre, "Tia")
    chat.add_note("@Sam @Tia")
    kim, lee, max = colleagues(centre, "Kim", "Lee", "Max")
    group = TeamChat(kim, lee, max, name="Leads")
    leaked = chat.agent.api.post("/my-schedule/calendar-link")["url"]
    back_up(stack, tmp_path)
    chat.agent.api.delete(f"{chat.path}/shares/{sam.id}")
    for user in (lee, max):
        kim.api.delete(f"{group.path}/members/{user.id}")
    kim.api.call("PUT", f"{group.path}/members/{max.id}")
    renewed = chat.agent.api.post("/my-schedule/calendar-link")["url"]

    go_back(sam, tia, lee, max)

    assert [user.api.request("GET", f"{chat.path}/messages").status_code for user in (sam, tia)] == [404, 200]
    assert [user.api.request("GET", group.path).status_code for user in (lee, max)] == [404, 200]
    assert [httpx.get(link).status_code for link in (leaked, renewed)] == [404, 200]


def test_reports_and_alerts_go_to_no_one_who_was_removed_or_has_stopped_them(stack, centre, tmp_path, go_back):
    with account_email(centre) as mail:
        ada, stu, cal = reader(centre, "Ada", ["admin"]), reader(centre, "Stu"), reader(centre, "Cal")
        kept = schedule(ada, recipients=[stu.id, cal.id], outsideAddresses=["agency@partner.example"])
        deleted = schedule(ada)
        send_now(ada, kept)
        settled(ada, 3)
        stop = links_in(mails_to(mail, address_of(centre, "Stu"))[0])[-1]
        destination = {"name": "Agency", "type": "chat", "chatUrl": "http://127.0.0.1:9/hook", "paused": True}
        stack.admin.put("/alert-destinations/agency", destination)
        back_up(stack, tmp_path)
        ada.api.put(f"/report-schedules/{kept['id']}", kept["settings"] | {"outsideAddresses": []})
        ada.api.delete(f"/report-schedules/{deleted['id']}")
        httpx.post(stop, data={"List-Unsubscribe": "One-Click"})
        stack.admin.delete("/alert-destinations/agency")

        go_back(ada)

        assert [(each["id"], each["nextRunAt"]) for each in ada.api.get("/report-schedules")["items"]] == [
            (kept["id"], kept["nextRunAt"])
        ]
        send_now(ada, kept)
        assert {each["recipientName"]: each["state"] for each in settled(ada, 2)} == {"Stu": "skipped", "Cal": "sent"}
        refused(stack.admin.request("GET", "/alert-destinations/agency"), 404)


@pytest.mark.parametrize("way", ["page", "route", "file"])
def test_a_restored_cluster_has_the_periods_and_masking_that_were_tightened_since_its_backup(tmp_path, way):
    newest = {"conversationDays": 3000, "journeyDays": 4000, "cardNumbers": "keep" if way == "page" else "mask"}
    with Stack() as old:
        earlier = {"conversationDays": 30, "journeyDays": 60, "cardNumbers": "keep"}
        old.admin.put("/organization", earlier | {"country": "DE"})
        back_up(old, tmp_path)
        if way == "page":
            old.admin.put("/retention/journeys", {"days": 4000})
            old.admin.put("/retention/conversations", {"days": 3000})
        elif way == "route":
            old.admin.put("/organization", newest)
        else:
            entry = {"kind": "organization", "id": "organization", "document": newest}
            assert old.admin.post("/app-configuration/apply", {"entries": [entry]})["applied"]
        run_backup(old, tmp_path, "keys", "keys")

    with Stack() as new:
        new.admin.put("/organization", {"timeZone": "Asia/Tokyo"})
        restore(new, tmp_path)

        assert new.admin.get("/organization") == newest | {"country": "DE", "timeZone": "Asia/Tokyo"}
