import pytest


@pytest.fixture
def sue(centre):
    return centre.user("Sue Park", ["supervisor"])


@pytest.fixture
def claim(work):
    """A worktype with restricted transitions and an attribute of each type."""
    statuses = [
        {"name": "New", "category": "open", "next": ["Checking", "Rejected"]},
        {"name": "Checking", "category": "inProgress"},
        {"name": "On hold", "category": "waiting"},
        {"name": "Paid", "category": "closed"},
        {"name": "Rejected", "category": "closed"},
    ]
    types = {
        "policyNumber": "text",
        "amount": "number",
        "parts": "integer",
        "urgent": "boolean",
        "lossDate": "date",
        "visit": "dateTime",
        "photo": "url",
    }
    attributes = [{"name": name, "type": type} for name, type in types.items()]
    attributes.append({"name": "tier", "label": "Level", "type": "choice", "choices": ["Gold", "Basic"]})
    return work.worktype(statuses=statuses, attributes=attributes, defaults={"dueSeconds": 86400}, slaSeconds=3600)
