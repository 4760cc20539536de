import pytest

from support.feed import postgres_client
from support.waiting import until


class Records:
    """Reads what the cluster has of the test's visitors."""

    def __init__(self, engagement):
        self._engagement = engagement
        self._admin = engagement.centre.admin

    def anonymous(self):
        """Waits for the record of the only visitor without an address. No route names it."""
        query = f"SELECT record FROM web_visitors WHERE site = '{self._engagement.site}' AND email IS NULL"
        return until(
            lambda: postgres_client(self._engagement.centre.stack, "psql", "-Atc", query).strip(),
            "the visitor's record",
        )

    def customer(self, email):
        def find():
            return [visit.get("customer") for visit in self._engagement.visits() if visit.get("email") == email][0]

        return until(find, f"the customer of {email}")

    def journey(self, customer):
        """Returns the events, the oldest first."""
        return self._admin.get(f"/customers/{customer}/journey", limit=500)["items"][::-1]

    def pages(self, customer):
        return [each["attributes"]["path"] for each in self.journey(customer) if each["type"] == "webPageView"]

    def exists(self, customer):
        return self._admin.request("GET", f"/customers/{customer}").is_success


@pytest.fixture
def records(engagement):
    return Records(engagement)
