"""Deleting an agent ends their access in both planes."""

from support.api import Api, refused
from support.centre import Centre
from support.nodes import Nodes
from support.tokens import sign_token
from support.waiting import until_equal


def test_token_and_streams_end_and_statistics_stay_in_the_division() -> None:
    with Nodes(count=1, shards=2) as nodes:
        admin = nodes.apis["n1"]

        def caller(*roles: str, division: str = "main") -> Api:
            return Api(admin.url, sign_token(nodes.directory, "ida", list(roles), [division]))

        ida = caller("agent")

        def hire() -> None:
            admin.put("/agents/ida", {"name": "Ida", "division": "main", "managedBy": "desk"})
            admin.put("/queues/help/members/ida", {})
            ida.put("/agents/ida/presence", {"presence": "available", "onQueue": True})
            until_equal(lambda: admin.get(chat).get("owner"), "ida")

        admin.put("/queues/help", {"name": "Help", "division": "main", "autoAnswer": True})
        conversation = admin.post("/conversations", {"mediaType": "chat", "queue": "help"})["id"]
        chat = f"/conversations/{conversation}"
        hire()
        later = admin.post("/conversations", {"mediaType": "voice", "queue": "help"})["id"]
        with ida.http.stream("GET", "/api/v1/events", params={"topics": f"conversation:{conversation}"}) as stream:
            assert stream.status_code == 200
            admin.delete("/agents/ida")
            for number, _ in enumerate(stream.iter_lines()):
                assert number < 30, "the stream is still open"
        assert "was deleted" in refused(ida.request("GET", chat), 403)["detail"]
        refused(ida.request("POST", f"{chat}/messages", {"from": "agent", "text": "Hello"}), 403)
        until_equal(lambda: caller("agent", "supervisor").get(chat)["state"], "waiting")
        until_equal(lambda: admin.get(f"/conversations/{later}").get("position"), 2)
        admin.post(f"/conversations/{later}/abandon")

        hire()
        ida.post(f"{chat}/end")
        until_equal(lambda: admin.get(chat)["state"], "ended")
        admin.delete("/agents/ida")
        admin.delete("/queues/help")
        # The chat's return is no new entry into the queue, so its second answer counts only for the agent.
        for group, answered in {"queue": 1, "agent": 2}.items():
            assert caller("supervisor").get("/statistics", groupBy=group)["items"][0]["answered"] == answered
            assert caller("supervisor", division="other").get("/statistics", groupBy=group)["items"] == []


def test_desktop_loses_its_socket_and_the_conversation(centre: Centre) -> None:
    chat = centre.chat()
    assert chat.agent_socket.watch(chat.id) == [chat.id]
    centre.admin.delete(f"/agents/{chat.agent.id}")
    assert chat.agent_socket.close_code() == 4403
    centre.wait_for_state(chat.id, "waiting")
    assert centre.connect(chat.agent).watch(chat.id) == []
