"""The search of conversations and their labels, through the API."""

from support.api import Api, Json
from support.centre import Centre
from support.feed import sql
from support.stack import Stack
from support.waiting import until, until_equal


def search(api: Api, q: str = "", **filters: str | int) -> list[Json]:
    return list(api.get("/conversation-search", q=q, **filters)["items"])


def found(api: Api, q: str = "", **filters: str | int) -> list[str]:
    return [item["id"] for item in search(api, q, **filters)]


def wait_for_found(api: Api, q: str, ids: list[str], **filters: str | int) -> None:
    until_equal(lambda: found(api, q, **filters), ids)


def marked(item: Json) -> str:
    """Returns a result's snippet with its matches in brackets."""
    return "".join(f"[{part['text']}]" if part["isMatch"] else part["text"] for part in item["snippet"]["parts"])


def label(centre: Centre, name: str, **fields: Json) -> str:
    return centre.create("labels", name, **{"division": centre.division} | fields)


def change_labels(api: Api, conversation: str, **change: list[str]) -> list[str]:
    """Returns the names of the conversation's labels after the change."""
    return [item["name"] for item in api.post(f"/conversations/{conversation}/labels", change)["items"]]


def rebuild_index(stack: Stack) -> None:
    """Empties the index, as a restore does, and waits until it is complete again."""
    sql(stack, "TRUNCATE search_conversations, search_queue, search_scan")
    until(lambda: stack.admin.get("/conversation-search")["isIndexComplete"], "the index to be rebuilt")
