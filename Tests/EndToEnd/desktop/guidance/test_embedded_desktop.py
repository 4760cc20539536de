"""The desktop in a frame on another host name."""

import base64

import httpx
from playwright.sync_api import expect

from support.api import pointers
from support.crm_host import CrmHost
from support.scripts import create_pop, start_chat
from support.waiting import until

PIXEL = base64.b64decode("R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAIBRAA7")


def test_the_parent_controls_the_desktop(centre, people, crm):
    code = centre.wrap_up_code("Solved")
    queue, billing = centre.queue(wrapUpCodes=[code], afterContactWork={"kind": "mandatory"}), centre.queue("Billing")
    host = CrmHost(centre, crm, people.anonymous()).open()
    assert host.reply("hold")["error"]["code"] == "signed-out"
    host.sign_in(centre.agent("Ann Lee", queue)).go_on_queue()
    for error, command in {
        "unsupported-version": ("getState", {}, 2),
        "unknown-command": ("constructor",),
        "invalid-command": ("setPresence", {"presence": 7}),
        "not-found": ("end", {"conversation": "other"}),
    }.items():
        assert host.reply(*command)["error"]["code"] == error
    # Another frame of the page is not the parent, although it has the parent's origin.
    host.page.frame("record").evaluate(
        "parent.frames.desktop.postMessage({tandem: 1, type: 'command', name: 'signOut'}, '*')"
    )

    for finish, target in [("end", {}), ("transfer", {"queue": billing})]:
        about = {"conversation": start_chat(centre, queue)}
        host.run("accept", offer=host.event("offer", **about)["offer"])
        host.event("accepted", **about)
        for command, state in [("hold", "held"), ("resume", "active")]:
            host.run(command, **about)
            host.event("stateChanged", state=state, **about)
        assert [each["id"] for each in host.run("getTransferTargets", q=billing, **about)["queues"]] == [billing]
        host.run(finish, **about, **target)
        host.event("ended", state="wrapUp", **about)
        host.run("wrapUp", code=host.run("getWrapUpCodes", **about)["items"][0]["id"], **about)
        conversation = centre.conversation(about["conversation"])
        assert (conversation["queue"], conversation["segments"][0]["wrapUpCode"]) == (target.get("queue", queue), code)

    offer = host.event("offer", conversation=start_chat(centre, queue))
    host.run("decline", offer=offer["offer"])
    host.event("offerEnded", offer=offer["offer"])
    assert host.page.frame("desktop").url.endswith(f"/embed/{host.id}")
    host.run("signOut")
    host.event("signedOut")
    assert host.run("getState") == {"agent": None, "presence": None, "offers": [], "conversations": []}


def test_files_replies_and_reloads_work_without_cookies(centre, people, crm):
    chat = centre.chat()
    chat.send_file("pixel.gif", PIXEL)
    chat.send_file("receipt.txt", b"paid")
    host = CrmHost(centre, crm, people.anonymous()).open().sign_in(chat.agent)
    host.page.context.clear_cookies()

    host.open().event("accepted", conversation=chat.id)
    host.run("show", conversation=chat.id)

    expect(host.desktop.get_by_role("img", name="pixel.gif")).to_have_js_property("naturalWidth", 1)
    with host.page.expect_download() as download:
        host.desktop.get_by_role("log").get_by_role("link", name="receipt.txt").click()
    assert download.value.path().read_bytes() == b"paid"
    host.desktop.get_by_role("textbox", name="Reply").fill("Thanks")
    with host.page.expect_response(lambda response: response.request.method == "POST"):
        host.page.keyboard.press("Enter")
    assert centre.transcript(chat.id)[-1] == ("agent", "Thanks")


def test_only_an_allowed_parent_can_frame_and_only_the_embedded_desktop(centre, people, crm):
    host = CrmHost(centre, crm, people.anonymous())
    crm.pages["/whole"] = host.html(f"{centre.url}/desktop")

    for address in [f"http://other.localhost:{crm.port}/agent", f"{host.origin}/whole"]:
        with host.page.expect_event("requestfailed") as failed:
            host.page.goto(address)
        assert (failed.value.failure, host.page.evaluate("events")) == ("net::ERR_BLOCKED_BY_RESPONSE", [])
    host.page.close()
    people.errors[:] = [error for error in people.errors if "frame-ancestors" not in error]

    for path in ["/embed/missing", f"/embed/{host.id}/more", "/embed-sign-in"]:
        assert (
            httpx.get(centre.url + path, trust_env=False)
            .headers["Content-Security-Policy"]
            .endswith("frame-ancestors 'none'")
        )
    parents = ["*", "https://*.example.org", "https://crm.example/app", "https://a.example; script-src https:", "null"]
    response = centre.admin.request("PUT", f"/embedded-desktops/{host.id}", {"name": "CRM", "allowedParents": parents})
    assert len(pointers(response)) == len(parents)


def test_a_failed_renewal_keeps_the_token(centre, people, crm):
    chat = centre.chat()
    host = CrmHost(centre, crm, people.anonymous()).open().sign_in(chat.agent)
    host.page.route("**/session/embed-token", lambda route: route.fulfill(status=500, json={}))
    with host.page.expect_response("**/session/embed-token"):
        host.page.reload()
    host.page.wait_for_timeout(300)
    host.page.unroute("**/session/embed-token")

    host.open().event("accepted", conversation=chat.id)
    people.errors[:] = [error for error in people.errors if "500" not in error]


def test_the_parent_chooses_a_contact_parks_and_leaves_a_conference(centre, people, crm):
    queue = centre.queue()
    create_pop(centre, crm.origin, queue)
    ann = centre.agent("Ann Lee", queue)
    host = CrmHost(centre, crm, people.anonymous()).open().sign_in(ann).go_on_queue()
    id = start_chat(centre, queue, crmMatches='[{"id": "c1", "name": "Jo"}, {"id": "c2", "name": "Kim"}]')
    host.run("accept", offer=host.event("offer", conversation=id)["offer"])
    host.event("accepted", conversation=id)

    assert not host.reply("chooseContact", {"conversation": id, "contact": "c3"})["ok"]
    host.run("chooseContact", conversation=id, contact="c2")
    assert host.event("screenPop", recordId="c2")["recordUrl"] == f"{crm.origin}/records/c2"

    for command, shown, stored in [("park", "parked", "parked"), ("unpark", "active", "connected")]:
        host.run(command, conversation=id)
        host.event("stateChanged", conversation=id, state=shown)
        centre.wait_for_state(id, stored)

    chat = centre.chat(name="Bob Ray")
    chat.agent.api.post(f"{chat.path}/participants", {"agent": ann.id, "role": "conference"})
    host.run("accept", offer=host.event("offer", conversation=chat.id)["offer"])
    assert host.event("accepted", conversation=chat.id)["actions"] == ["leave"]
    host.run("leave", conversation=chat.id)
    host.event("ended", conversation=chat.id)
    until(lambda: "participants" not in centre.conversation(chat.id), "Ann to leave")
    assert centre.conversation(chat.id)["owner"] == chat.agent.id
