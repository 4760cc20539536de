"""The path of a bot's task that identifies a customer in the stand-in CRM and then tells the balance."""

from support.api import Json
from support.crm import Crm
from support.flow_runs import step
from support.knowledge import Knowledge

ACCOUNT_QUESTION = "Your account number?"
TOLD = "Your balance is 250 euros."
UNAVAILABLE = "I cannot reach your account at the moment."


class Bank:
    """Ada has a balance of 250. `account` is hers, and unique, so that a search of the stores can look for it."""

    def __init__(self, knowledge: Knowledge, crm: Crm) -> None:
        self.knowledge, self.email = knowledge, knowledge.centre.email("ada")
        self.account = f"AC-{int(knowledge.centre.division[1:], 16) % 900_000 + 100_000}"
        crm.add_contact("Ada", account=self.account, email=self.email, balance=250)
        keys = ["account", "email"]
        self.action = crm.action(
            "Find account",
            inputs=[{"name": key, "required": False} for key in keys],
            rest={"path": "/contacts", "query": [{"name": key, "value": "{{input." + key + "}}"} for key in keys]},
            outputs=[
                {"name": "email", "value": "body.contacts[0].email"},
                {"name": "balance", "type": "integer", "value": "body.contacts[0].balance"},
            ],
        )

    def path(self) -> list[Json]:
        inputs = {"account": "{{request.account}}"}
        return [
            step("find", "dataAction", action=self.action, inputs=inputs, saveAs="found", failure="sorry"),
            step("identify", "identify", email="{{found.email}}", failure="sorry"),
            step("tell", "say", text="Your balance is {{found.balance}} euros."),
            step("told", "outcome", name="balance", result="success", next="bot"),
            step("sorry", "say", text=UNAVAILABLE),
            step("failed", "outcome", name="balance", result="failure", next="agent"),
        ]

    def flow(self, bot: str | None = None, *others: Json, **fields: Json) -> str:
        """Publishes a flow that carries out the intent `balance`. The arguments are those of `Knowledge.flow`."""
        tasks = [{"intent": "balance", "next": "find"}]
        return self.knowledge.flow(bot or self.knowledge.bot(), *self.path(), *others, **{"tasks": tasks} | fields)
