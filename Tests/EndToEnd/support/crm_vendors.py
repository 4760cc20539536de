"""Stand-ins for the parts of Salesforce, Dynamics 365 and Zendesk that the templates use, after their published APIs.

Each parses its query language, so a value that leaves its quotes changes the result or is a syntax error.
"""

import re
import uuid
from collections.abc import Callable
from functools import partial
from urllib.parse import quote, urlencode

from support.api import Json
from support.json_server import JsonServer, Reply, Request

# Name, email address and phone number.
PEOPLE = [
    ("Sinéad O'Brien", "sinead_o'brien+shop@example.com", "+447700900101"),
    ("Ann Lee", "ann@example.com", "+447700900102"),
    ("Bob Lee", "ann@example.com.au", "+447700900102"),
    ("No Address", None, None),
]


def digits(text: str | None) -> str:
    return re.sub(r"\D", "", text or "")


def satisfies(record: Json, condition: str, comparison: str, unquote: Callable[[str], str]) -> bool:
    """Evaluates comparisons that are joined by and, or and parentheses. Raises ValueError for anything else."""

    def compare(match: re.Match[str]) -> str:
        value = unquote(match[2][1:-1]) if match[2].startswith("'") else match[2]
        return "T" if str(record[match[1]]).lower() == value.lower() else "F"

    def reduce(text: str) -> str:
        if not re.fullmatch("[TF]( (AND|OR) [TF])*", text):
            raise ValueError(condition)
        return "T" if any("F" not in option for option in text.split(" OR ")) else "F"

    truths = re.sub(comparison, compare, condition).upper()
    return reduce(re.sub(r"\(([^()]*)\)", lambda group: reduce(group[1]), truths)) == "T"


def parse(pattern: str, text: str) -> re.Match[str]:
    if not (match := re.fullmatch(pattern, text)):
        raise ValueError(text)
    return match


class Vendor(JsonServer):
    """OAuth client credentials, errors and rate limits. `cases` has the contact and subject of each created case."""

    token_path: str
    limit_status = 429

    def __init__(self) -> None:
        super().__init__()
        self.secret, self.token = uuid.uuid4().hex, uuid.uuid4().hex
        self.cases: list[tuple[str, str]] = []
        self.is_limited = False
        self.people: list[tuple[str, str | None, str | None]] = list(PEOPLE)

    def respond(self, request: Request) -> Reply:
        try:
            if request.path == self.token_path:
                expected = {"grant_type": "client_credentials", "client_id": "client", "client_secret": self.secret}
                fields = self.token_fields(request)
                if not expected.items() <= fields.items():
                    return Reply({"error": "invalid_client"}, 400)
                return Reply({"access_token": self.token, **self.grant(fields.get("scope", ""))})
            if request.headers.get("authorization") != f"Bearer {self.token}":
                return Reply(self.error("The session has expired"), 401)
            if self.is_limited:
                return Reply(self.error("Too many requests"), self.limit_status, {"Retry-After": "60"})
            if request.method == "GET":
                return self.search(request)
            parse("application/json", request.headers["content-type"])
            return self.create(request)
        except (KeyError, ValueError) as error:
            return Reply(self.error(repr(error)), 400)

    def token_fields(self, request: Request) -> Json:
        return request.form

    def grant(self, scope: str) -> Json:
        raise NotImplementedError

    def error(self, message: str) -> Json:
        raise NotImplementedError

    def search(self, request: Request) -> Reply:
        raise NotImplementedError

    def create(self, request: Request) -> Reply:
        raise NotImplementedError


class Salesforce(Vendor):
    token_path = "/services/oauth2/token"
    limit_status = 403

    def grant(self, scope: str) -> Json:
        """Salesforce takes no scope in this grant, and does not state the token's lifetime."""
        parse("", scope)
        return {"token_type": "Bearer", "instance_url": self.url, "issued_at": "1767225600000"}

    def error(self, message: str) -> Json:
        return [{"message": message, "errorCode": "REQUEST_LIMIT_EXCEEDED" if self.is_limited else "MALFORMED_QUERY"}]

    def search(self, request: Request) -> Reply:
        if parse(r"/services/data/v\d+\.0/(query|search)/?", request.path)[1] == "search":
            return self._find(request.query["q"])
        fields, condition, limit = parse(
            r"SELECT (.+?) FROM Contact WHERE (.+) LIMIT (\d+)", request.query["q"]
        ).groups()
        comparison = r"""(\w+) = ('(?:[^'\\]|\\[nrtbf"'\\])*')"""
        records = self._records(
            fields,
            lambda contact: satisfies(contact, condition, comparison, lambda text: re.sub(r"\\(.)", r"\1", text)),
        )[: int(limit)]
        return Reply({"totalSize": len(records), "done": True, "records": records})

    def _find(self, sosl: str) -> Reply:
        """The search index has a phone number's digits as one word, and a wildcard cannot start a term."""
        terms, fields, limit = parse(
            r"FIND \{(.+)\} IN PHONE FIELDS RETURNING Contact\((.+)\) LIMIT (\d+)", sosl
        ).groups()
        starts = tuple(parse(r"(\d{2,})\*", term)[1] for term in terms.split(" OR "))
        records = self._records(fields, lambda contact: digits(contact["MobilePhone"]).startswith(starts))
        return Reply({"searchRecords": records[: int(limit)]})

    def _records(self, fields: str, is_found: Callable[[Json], bool]) -> list[Json]:
        records = []
        for number, (name, email, phone) in enumerate(self.people):
            contact = {"Id": f"003{number:015}", "Name": name, "Email": email, "MobilePhone": phone}
            contact |= dict.fromkeys(["Phone", "HomePhone", "OtherPhone", "AccountId"])
            if is_found(contact):
                records.append({"attributes": {"type": "Contact"}, **{key: contact[key] for key in fields.split(", ")}})
        return records

    def create(self, request: Request) -> Reply:
        parse(r"/services/data/v\d+\.0/sobjects/Case/?", request.path)
        self.cases.append((parse(r"003\w{15}", request.json["ContactId"])[0], request.json["Subject"]))
        return Reply({"id": f"500{len(self.cases):015}", "success": True, "errors": []}, 201)


class Dynamics(Vendor):
    token_path = "/tenant/oauth2/v2.0/token"

    def grant(self, scope: str) -> Json:
        parse(re.escape(f"{self.url}/.default"), scope)
        return {"token_type": "Bearer", "expires_in": 3599}

    def error(self, message: str) -> Json:
        return {"error": {"code": "", "message": message}}

    def search(self, request: Request) -> Reply:
        parse("/api/data/v9.2/contacts", request.path)
        parse("4.0", request.headers["odata-version"])
        if re.search(r"contains\(|endswith\(|startswith\(\w+,'[%_[-]", request.query["$filter"]):
            message = "This query uses a leading wildcard, and is throttled."
            return Reply({"error": {"code": "0x80048644", "message": message}}, 429)
        if request.query["$filter"].count(" or ") >= 499 or len(urlencode(request.query, quote_via=quote)) > 32_000:
            raise ValueError("The query has too many conditions, or its URL is too long")
        comparison = r"(\w+) eq ('(?:[^']|'')*'|\d+)"
        rows = []
        for number, (name, email, phone) in enumerate(self.people):
            contact: Json = {"contactid": str(uuid.UUID(int=number + 1)), "fullname": name, "emailaddress1": email}
            contact |= dict.fromkeys(["telephone1", "telephone2", "telephone3", "_parentcustomerid_value"])
            contact |= {"mobilephone": phone, "statecode": 0}
            condition = re.sub(
                r"startswith\((\w+),'([^']+)'\)", partial(self._starts_with, contact), request.query["$filter"]
            )
            if satisfies(contact, condition, comparison, lambda text: text.replace("''", "'")):
                rows.append(
                    {"@odata.etag": 'W/"1"', **{key: contact[key] for key in request.query["$select"].split(",")}}
                )
        return Reply({"@odata.context": f"{self.url}/$metadata#contacts", "value": rows[: int(request.query["$top"])]})

    @staticmethod
    def _starts_with(contact: Json, call: re.Match[str]) -> str:
        """In Dataverse, % stands for any text."""
        pattern = ".*".join(map(re.escape, call[2].split("%")))
        return "T" if re.match(pattern, contact[call[1]] or "") else "F"

    def create(self, request: Request) -> Reply:
        parse("/api/data/v9.2/incidents", request.path)
        contact = parse(r"/contacts\(([-0-9a-f]{36})\)", request.json["customerid_contact@odata.bind"])[1]
        self.cases.append((contact, request.json["title"]))
        if request.headers.get("prefer") != "return=representation":
            return Reply(b"", 204)
        return Reply({"incidentid": str(uuid.uuid4())}, 201)


class Zendesk(Vendor):
    token_path = "/oauth/tokens"
    scope = ""
    # The address of the agent whose ID is 7.
    agent: str | None = None

    def token_fields(self, request: Request) -> Json:
        parse("application/json", request.headers["content-type"])
        return request.json

    def grant(self, scope: str) -> Json:
        parse(r"((\w+:)?(read|write) ?)+", scope)
        self.scope = scope
        return {"token_type": "bearer", "scope": scope, "expires_in": 1800}

    def error(self, message: str) -> Json:
        return {"error": "invalid", "description": message}

    def search(self, request: Request) -> Reply:
        """A phrase also matches longer values, and `none` matches users without the property.

        `phone:*123` matches the numbers whose digits end so.
        """
        parse(r"/api/v2/search(\.json)?", request.path)
        ending, phrases = parse(r'type:user(?: phone:\*(\d+))?((?: \w+:"[^"]*")+)', request.query["query"]).groups()
        terms = re.findall(r'(\w+):"([^"]*)"', phrases)
        results = []
        for number, (name, email, phone) in enumerate(self.people):
            user: Json = {"id": 35_436_000_000_000 + number, "name": name, "email": email, "phone": phone}
            has_phrase = any((user[key] or "none").startswith(value.lower().rstrip("*")) for key, value in terms)
            if has_phrase or (ending and digits(phone).endswith(ending)):
                results.append(user | {"result_type": "user", "organization_id": 57542, "role": "end-user"})
        if ("email", self.agent) in terms:
            results.append({"id": 7, "name": "Agent", "email": self.agent, "phone": None, "role": "agent"})
        return Reply({"results": results, "count": len(results), "next_page": None, "previous_page": None})

    def create(self, request: Request) -> Reply:
        parse(r"/api/v2/tickets(\.json)?", request.path)
        ticket = request.json["ticket"]
        if not ticket["comment"]["body"] or not isinstance(ticket["requester_id"], int):
            return Reply({"error": "RecordInvalid"}, 422)
        self.cases.append((str(ticket["requester_id"]), ticket["subject"]))
        return Reply({"ticket": {"id": len(self.cases), **ticket}}, 201)
