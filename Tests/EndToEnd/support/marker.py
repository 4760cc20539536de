"""A unique text that is sent through every feature, to find where personal data is stored."""

import contextlib
import random
import re
import string
from pathlib import Path

from support.api import Api
from support.centre import Centre, Chat
from support.consent_records import Purpose
from support.conversation_search import change_labels, found, label
from support.crm import Crm
from support.crms.connector import Connector
from support.crms.servers import Salesforce
from support.documents import Workspace
from support.engagement import Engagement, view
from support.exports import download, start
from support.feed import postgres_client, sql
from support.flow_runs import Customer, publish_flow, step
from support.held_jobs import held_jobs
from support.knowledge import Knowledge, intent, slot
from support.mobile_apps import mobile_app_document
from support.notifications import Notification, signing_mailbox
from support.outbound import Outbound, account_of
from support.performance import today
from support.providers.mail import Mail, text_of
from support.quality import YES, Quality, path_of, sheet
from support.quality_examples import record_screen
from support.scripts import create_script, page
from support.stack import Stack
from support.team import TeamChat, colleagues
from support.waiting import until

# The places of a marker before its erasure.
STORED = sorted(
    ["assist_examples", "assist_summaries", "bot_sessions", "bot_turns", "captured_tasks", "customer_index"]
    + ["consent_records", "customer_notes", "do_not_contact_checks"]
    + ["campaign_attempts", "campaign_contacts", "channel_threads", "contacts", "do_not_contact"]
    + ["evaluations", "quality_interactions", "quality_transcripts", "surveys"]
    + ["file content"] * 5
    + ["flow_runs", "live_alerts"]
    + ["files", "inbound_messages", "journey_events", "knowledge_queries", "notes", "script_states", "web_sessions"]
    + ["web_confirmed_devices", "web_devices", "web_ratings"]
    + ["workspace_documents", "workspace_texts"]
    + ["search_conversations", "team_files", "team_messages"]
    + ["web_events", "web_flow_progress", "web_flow_runs", "web_leads", "web_visitors", "web_visits"]
)


# A restore drops the progress of runs, and the confirmations of devices.
RESTORED = [place for place in STORED if place not in ("web_confirmed_devices", "web_flow_progress")]


def new_marker() -> str:
    # Letters only, because some runs of digits would be masked as card numbers.
    return "".join(random.choices(string.ascii_lowercase, k=32))


def marked_chat(centre: Centre, name: str) -> tuple[Chat, str, str]:
    """Sends a marker through every feature, ends the chat, and returns it with the marker and the customer's path."""
    marker = new_marker()
    code = centre.wrap_up_code("Solved")
    queue = centre.queue(name, wrapUpCodes=[code], afterContactWork="mandatory")
    knowledge = Knowledge(centre)
    bases = [knowledge.base(name, {})]
    note = intent("note", "I want to leave a note", label="Note", slots=[slot("note", "Your note?")])
    bot = step("bot", "bot", bot=knowledge.bot(name, intents=[note], knowledgeBases=bases), agent="agent")
    centre.create("copilots", name, division=centre.division, queues=[queue], knowledgeBases=bases)
    question = step("pin", "ask", text="PIN?", sensitive=True, saveAs="pin", invalid="agent")
    invite = step("invite", "surveyInvitation", address="{{customer.email}}")
    steps = invite, question, bot, step("agent", "transfer", queue=queue)
    flow = publish_flow(centre, *steps, name=name, inputs=["message"])
    offered = {"askRating": True, "knowledgeBase": bases[0]}
    deployment, agent = centre.deployment(queue, name, flow=flow, **offered), centre.agent(name, queue)
    socket = centre.connect(agent)
    agent.go_on_queue()
    customer = centre.customer(marker, emails=[centre.email(marker)])
    until(lambda: centre.admin.get("/customers", email=centre.email(marker))["items"], "the address to be known")
    worktype = centre.create("worktypes", name, division=centre.division, defaults={"queue": queue})
    point = centre.create("capture-points", name, division=centre.division, worktype=worktype)
    unnamed = {"customer": {"email": centre.email(marker)}}
    centre.integration.post(f"/capture-points/{point}/batch?waitSeconds=50", [unnamed])
    details = {"name": marker, "email": centre.email(marker), "page": f"{centre.origin}/{marker}"}
    visit = browse(centre, name, deployment, customer, marker)
    visitor = centre.visitor(deployment, attributes={"order": marker}, visit=visit, **details)
    visitor.api.post("/widget/messages", {"clientId": marker, "text": marker})
    searcher = {"searcher": new_marker()}
    visitor.api.post(f"/widget/deployments/{deployment}/article-searches", {"query": marker, **searcher})
    visitor.api.put("/widget/searcher", searcher)
    run = Customer(centre, visitor.status()["conversation"])
    run.answer(marker, marker, "Note", marker)
    run.ended()
    chat = Chat(centre.accept(agent), visitor, agent, queue, deployment, socket)
    agent.api.put(f"{chat.path}/customer", {"customer": customer})
    chat.send_file(f"sent-{marker}.txt", marker.encode())
    visitor.store(f"unsent-{marker}.txt", marker.encode())
    assert agent.api.upload(f"{chat.path}/files", f"agent-{marker}.txt", marker.encode()).is_success
    centre.create("live-alert-rules", name, division=centre.division, queues=[queue], phrases=["call my lawyer"])
    centre.integration.post(f"{chat.path}/messages", {"text": f"{marker}, call my lawyer", "from": "customer"})
    until(lambda: marker in str(centre.admin.get("/alerts")), "the live alert")
    chat.add_note(marker)
    agent.api.post(f"{chat.path}/customer-notes", {"text": marker, "clientId": "marked"})
    change_labels(agent.api, chat.id, add=[label(centre, "Marked")])
    team = TeamChat(agent, *colleagues(centre, f"Expert of {name}"))
    team.send(agent, marker, conversation=chat.id, files=[team.upload(agent, f"{marker}.txt", marker.encode())])
    workspace = Workspace(centre.user(f"Clerk of {name}", ["supervisor"]))
    document = workspace.upload(f"{marker}.txt", marker.encode())
    workspace.owner.api.put(f"{document.path}/customer", {"customer": customer})
    document.indexed(workspace.owner)
    coaching = {"title": "Openings", "agent": agent.id, "date": str(today()), "conversations": [chat.id]}
    centre.admin.post("/coaching-appointments", coaching)
    create_script(centre, page("start", {"type": "field", "name": "said", "label": "Said"}), name=name, queues=[queue])
    agent.api.post(f"{chat.path}/script", {"page": "start", "values": {"said": marker}})
    for field, key in {"conversation": chat.id, "customer": customer}.items():
        turn = {"id": marker + field, "type": "botSessionTurn", field: key, "properties": {"said": marker}}
        centre.integration.post("/analysis-events/batch", {"events": [turn]})
    agent.api.put(f"{chat.path}/read-marks", {"number": 1})
    agent.api.post(f"{chat.path}/suggestions", {"query": marker})
    agent.api.post(f"{chat.path}/reply-draft", {"notes": marker})
    with signing_mailbox(centre, queue) as mail, Salesforce() as crm:
        # The connector stays, because deleting it would delete its entries.
        connector = Connector(centre, crm, queue)
        quality = Quality(centre)
        survey = {"form": quality.survey_form(), "account": account_of(mail)}
        quality.policy(name, criteria={"queues": [queue]}, screens={}, survey=survey)
        record_screen(agent, chat.id, marker.encode())
        agent.api.post(f"{chat.path}/end")
        until(lambda: visitor.status().get("rating"), "the question for a rating")
        visitor.api.put("/widget/rating", {"score": 5, "comment": marker})
        agent.api.post(f"{chat.path}/wrap-up-proposal")
        agent.api.post(f"/segments/{centre.conversation(chat.id)['segments'][0]['id']}/wrap-up", {"code": code})
        review(quality, chat, mail, marker)
        notify(centre, name, mail, marker)
        until(lambda: chat.id in str(connector.entries(state="logged")), "the CRM's entry")
    until(lambda: "ending" in agent.api.get(f"{chat.path}/summaries")["botSessions"][0], "the bot's summary")
    learned = f"SELECT code FROM assist_examples WHERE conversation = '{chat.id}'"
    until(lambda: code in postgres_client(centre.stack, "psql", "-c", learned), "the code to be learned")
    until(lambda: centre.admin.get("/customer-search", q=marker)["items"], "the customer to be indexed")
    until(lambda: chat.id in found(agent.api, marker, state="ended"), "the chat to be indexed")
    until(lambda: agent.api.request("GET", f"/reports/interactions/{chat.id}").is_success, "the chat to be reported")
    # Registered after the last reply, so that nothing is pushed.
    app = centre.create("mobile-apps", **mobile_app_document(centre, deployment, centre.origin) | {"name": name})
    visitor.api.put(f"/widget/devices/{marker}", {"app": app, "platform": "apns", "token": "ab"})
    assert chat.id.encode() in download(agent.api, start(agent.api, columns=["conversation"]))
    return chat, marker, f"/customers/{customer}"


def browse(centre: Centre, name: str, deployment: str, customer: str, marker: str) -> str:
    """Visits a tracked site, becomes a lead there, and returns the visit's token."""
    engagement = Engagement(centre)
    engagement.track(name, deployment=deployment)
    with Crm(centre) as crm:
        inputs = [{"input": "contactId", "source": "email"}, {"input": "subject", "source": "name"}]
        lead = engagement.action_map(name, "lead", dataAction=crm.case_action(), inputs=inputs)
        visitor = engagement.visitor(origin={"utmCampaign": marker})
        engagement.action_map(f"Flow of {name}", "flow", flow=engagement.flow(name=f"Visit of {name}"))
        with held_jobs(lambda query: sql(centre.stack, query), "engagement.flow"):
            visitor.send(view("/cart", marker))
            # A run has the visit's data only until its end, and its result normally quotes none.
            sql(
                centre.stack,
                f"""DELETE FROM jobs WHERE kind = 'engagement.flow';
                UPDATE web_flow_runs SET result = '{marker}' WHERE action_map = '{centre.id(f"Flow of {name}")}'""",
            )
        token = visitor.identify(centre.email(marker), marker)["visit"]
        until(lambda: engagement.funnel(lead)["engaged"], "the lead to be sent")
    until(lambda: "webIdentify" in str(centre.admin.get(f"/customers/{customer}/journey")), "the journeys to join")
    return str(token)


def review(quality: Quality, chat: Chat, mail: Mail, marker: str) -> None:
    """Answers the survey, protects the interaction, and evaluates and disputes it."""
    [link] = re.findall(r"\S+/survey/\S+", text_of(mail.expect(1)[0]))
    Api(quality.centre.url).http.post(link, data={"rating": "5", "remarks": marker}).raise_for_status()
    interaction, evaluator = quality.analysed(chat.id), quality.evaluator()
    quality.admin.api.put(f"{path_of(interaction)}/protection", {"reason": marker})
    path = quality.assign(interaction, quality.form(), evaluator)
    evaluator.api.post(f"{path}/release", {"sheet": sheet(greeted=YES, solved=YES)["sheet"] | {"comment": marker}})
    chat.agent.api.post(f"{path}/dispute", {"comment": marker})


def notify(centre: Centre, name: str, mail: Mail, marker: str) -> None:
    """Puts the customer on both kinds of list, and sends them a campaign's mail and one by the API."""
    address = centre.email(marker)
    with Outbound(centre) as outbound:
        contacts = outbound.contact_list([{"email": address, "name": marker}], name)
        # An earlier customer's list would store a second check of this address.
        lists = centre.admin.get("/do-not-contact-lists", limit=500)["items"]
        fields = {"ignoredDoNotContactLists": [one["id"] for one in lists if one.get("division") == centre.division]}
        campaign = outbound.messaging(contacts, mail, "Hello {{name}}", name=name, subject="For {{name}}", **fields)
        campaign.start().wait_complete()
        Notification(mail, address, text=marker, subject=marker, attributes={"order": marker}).expect_accepted()
        # DNCScrub does not cover email, so this check is stored without a request.
        listed = outbound.do_not_contact(name, address, dncScrub={}, campaignsOnly=True)
        centre.admin.post(f"/do-not-contact-lists/{listed}/checks", {"address": address})
        purpose = Purpose(centre, name)
        purpose.record(address, "email", givenBy=marker, evidence=marker)
        purpose.record(address, "email", action="revoked", source=marker)


def stored_files(stack: Stack, id: str = "") -> list[Path]:
    """Returns the files whose name has the id, also those of the archive. Recordings are encrypted in them."""
    return [file for file in (stack.directory / "apps/files").rglob("*") if id in file.name and file.is_file()]


def traces(stack: Stack, marker: str) -> list[str]:
    """Returns the tables, stored files and logs that contain the marker."""
    places = [part.split()[0] for part in postgres_client(stack, "pg_dump").split("COPY public.") if marker in part]
    # A late event can queue an erased conversation's id for a moment.
    places = [place for place in places if place != "search_queue"]
    files = [*stored_files(stack), *stack.directory.glob("*.log")]
    files.append(stack.directory / "apps/postgres/postgres.log")
    for file in files:
        # An erasure or a health check can delete a listed file.
        with contextlib.suppress(FileNotFoundError):
            if marker.encode() in file.read_bytes():
                places.append(file.suffix or "file content")
    return sorted(places)


def matches_anywhere(stack: Stack, pattern: str) -> list[str]:
    """Searches a dump of the database and every file of the stack, also those of nodes, PostgreSQL and Asterisk."""
    search = re.compile(pattern.encode()).search
    places = ["the dump"] if search(postgres_client(stack, "pg_dump").encode()) else []
    for file in stack.directory.rglob("*"):
        with contextlib.suppress(FileNotFoundError):
            if file.is_file() and search(file.read_bytes()):
                places.append(str(file.relative_to(stack.directory)))
    return places
