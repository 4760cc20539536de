"""The sample's quality management, on `tandemctl dev --sample`."""

from support.fixtures import own_stack
from support.visitor import Visitor
from support.waiting import until

stack = own_stack(sample=True)


def test_one_chat_in_the_shop_is_analysed_and_assigned_to_the_supervisor(stack, centre):
    alex, supervisor = stack.sample_user("alex"), stack.sample_user("supervisor").api
    centre.connect(alex)
    alex.go_on_queue()
    visitor = Visitor(stack.url, stack.url, "demo", topic="returns", name="Maya", email="maya@example.com")
    visitor.say("My tent is broken and I am very unhappy. I want a refund.")
    conversation = centre.accept(alex)
    path = f"/conversations/{conversation}"
    alex.api.post(f"{path}/messages", {"text": "Hello Maya, the money is on its way."})
    alex.api.post(f"{path}/end")
    [segment] = centre.conversation(conversation)["segments"]
    alex.api.post(f"/segments/{segment['id']}/wrap-up", {"code": "refund-issued"})

    query = {"content": [{"text": "want a refund"}]}
    [hit] = until(lambda: supervisor.post("/quality-interactions/search", query)["items"], "the chat to be analysed")
    assert hit["interaction"]["topics"] == ["shop-damage", "shop-greeting", "shop-returns"]
    assert hit["interaction"]["sentiment"] < 0
    [evaluation] = supervisor.get("/evaluations", evaluator="supervisor", state="open")["items"]
    assert (evaluation["interaction"], evaluation["agent"]) == (hit["interaction"]["id"], "alex")
    suggestions = supervisor.get(f"/evaluations/{evaluation['id']}/suggestions")["items"]
    assert {one["question"]: one["option"] for one in suggestions} == {"greeting": 0, "further-help": 1}
    [score] = until(lambda: alex.api.get("/evaluations", source="automatic")["items"], "the automatic score")
    assert (score.get("score"), score["answered"], score["omitted"]) == (None, 2, 4)
    assert [form["id"] for form in supervisor.get("/survey-forms")["items"]] == ["shop-feedback"]
