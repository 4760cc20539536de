"""A customer whose record a stranger would like to read."""

import json

from support.flow_runs import new_phone
from support.waiting import until, until_equal


class Zoe:
    """A gold customer of one division."""

    def __init__(self, centre, email=None):
        self.admin = centre.admin
        self.email = email or centre.email("zoe")
        self.phone = new_phone()
        profile = {"segment": "gold", "attributes": {"city": "Leeds"}, "divisions": [centre.division]}
        self.id = centre.customer("Zoe Park", emails=[self.email], phones=[self.phone], **profile)
        self.path = f"/customers/{self.id}"
        until(lambda: self.admin.get("/customers", email=self.email)["items"], "the address to be known")
        until(lambda: self.admin.get("/customers", phone=self.phone)["items"], "the number to be known")

    def journey(self, conversation):
        return [each["type"] for each in self.admin.get(f"{self.path}/journey", conversation=conversation)["items"]]

    def wait_for(self, conversation):
        until(lambda: self.journey(conversation), "the conversation to be in the journey")

    def export(self, **query):
        return json.dumps(self.admin.get(f"{self.path}/export", **query))

    def erase(self, api):
        api.delete(self.path)
        until_equal(lambda: self.admin.request("GET", self.path).status_code, 404)
