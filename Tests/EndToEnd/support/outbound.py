"""A test's own contact lists and campaigns."""

import collections
import csv
import io

from support.waiting import until, until_equal

CALLER_ID = "+494012345678"
DAYS = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"]


class Campaign:
    def __init__(self, api, id):
        self.api = api
        self.id = id
        self.path = f"/campaigns/{id}"

    def start(self):
        self.api.post(f"{self.path}/start")
        return self

    def stop(self):
        return self.api.post(f"{self.path}/stop")

    def status(self):
        return self.api.get(f"{self.path}/status")

    def attempts(self, **filters):
        """Returns the attempts and the records of skipped contacts, oldest first."""
        return self.api.get("/campaign-attempts", campaign=self.id, limit=500, **filters)["items"][::-1]

    def contacts(self, **filters):
        return self.api.get(f"{self.path}/contacts", limit=500, **filters)["items"]

    def reasons(self):
        """Returns why each contact waits, is done or was skipped, by its phone number."""
        return {one["contact"]["values"]["phone"]: one.get("reason") for one in self.contacts()}

    def recycle(self, contacts):
        self.api.post(f"{self.path}/recycle", {"contacts": contacts})

    def results(self):
        return dict(collections.Counter(one["result"] for one in self.attempts() if one.get("endedAt")))

    def wait_results(self, **counts):
        until_equal(self.results, counts)

    def wait_complete(self):
        until(lambda: self.status()["state"] == "complete", "the campaign to complete")
        return self.status()

    def export(self):
        response = self.api.request("GET", f"{self.path}/export")
        assert response.status_code == 200, response.text
        return list(csv.DictReader(io.StringIO(response.content.decode("utf-8-sig"))))


class Outbound:
    def __init__(self, centre):
        self.centre = centre
        self.admin = centre.admin
        self._campaigns = []

    def __enter__(self):
        return self

    def __exit__(self, *_):
        # Otherwise they would go on in a stack that other tests share.
        for campaign in self._campaigns:
            campaign.api.request("POST", f"{campaign.path}/stop")

    def create(self, kind, name, **fields):
        return self.centre.create(kind, name, **{"division": self.centre.division} | fields)

    def contact_list(self, contacts=(), name="Customers", types=None, **fields):
        """Creates a list. A contact is its values, or a phone number. `types` has the columns that are not text."""
        contacts = [{"phone": one} if isinstance(one, str) else one for one in contacts]
        kinds = {column: column if column in ("phone", "email") else "text" for one in contacts for column in one}
        columns = [{"name": column, "type": kind} for column, kind in (kinds | (types or {})).items()]
        id = self.create("contact-lists", name, columns=columns, **fields)
        if contacts:
            self.add(id, contacts)
        return id

    def add(self, contact_list, contacts, **options):
        return self.admin.post(f"/contact-lists/{contact_list}/contacts", {"contacts": contacts, **options})["ids"]

    def upload(self, contact_list, content, **query):
        return self.admin.request("POST", f"/contact-lists/{contact_list}/imports", content=content, params=query)

    def do_not_contact(self, name, *addresses, expires_at=None, **fields):
        id = self.create("do-not-contact-lists", name, **fields)
        if addresses:
            self.admin.post(f"/do-not-contact-lists/{id}/entries", {"addresses": addresses, "expiresAt": expires_at})
        return id

    def entries(self, do_not_contact_list):
        items = self.admin.get(f"/do-not-contact-lists/{do_not_contact_list}/entries")["items"]
        return sorted(one["address"] for one in items)

    def callable_times(self, start="09:00", end="17:00", name="Office hours", **fields):
        """Creates callable times that are the same on every day."""
        return self.create("callable-times", name, windows=[{"days": DAYS, "from": start, "to": end}], **fields)

    def rule_set(self, *rules):
        """Creates a rule set. A rule is its moment, its condition, its action, and optionally further fields."""
        documents = [
            {"name": f"Rule {number}", "when": when, "condition": condition, "action": action, **dict(*more)}
            for number, (when, condition, action, *more) in enumerate(rules, 1)
        ]
        return self.create("campaign-rule-sets", "Rules", rules=documents)

    def campaign(self, contact_list, name, **fields):
        """Without callable times it runs at any hour, as tests do. `anyHour=None` gives it the product's default."""
        fields = ({} if "callableTimes" in fields else {"anyHour": True}) | fields
        fields = {field: value for field, value in fields.items() if value is not None}
        self._campaigns.append(Campaign(self.admin, self.create("campaigns", name, list=contact_list, **fields)))
        return self._campaigns[-1]

    def calling(self, contact_list, mode, dialing=None, name="Renewals", **fields):
        """Creates a voice campaign, by default without machine detection, and with time for agents to pick up."""
        defaults = {"mode": mode, "callerId": CALLER_ID, "detectsMachines": False, "abandonSeconds": 30}
        if mode == "agentless":
            defaults |= {"lines": 5} | ({} if "flow" in (dialing or {}) else {"message": "Hello."})
        return self.campaign(contact_list, name, dialing=defaults | (dialing or {}), **fields)

    def messaging(self, contact_list, provider, text, messaging=None, name="Reminders", subject=None, **fields):
        """Creates a campaign with a template, for a provider that is connected."""
        template = self.create("notification-templates", name, text=text, subject=subject)
        defaults = {"account": account_of(provider), "template": template, "perMinute": 3000}
        return self.campaign(contact_list, name, messaging=defaults | (messaging or {}), **fields)


def account_of(provider):
    return f"{provider.kind}/{provider.id}"
