"""A stand-in for Stripe's PaymentMethods and PaymentIntents, after docs.stripe.com: /api, /testing and /currencies."""

import datetime
import secrets
import threading
import time

from support.api import Json
from support.centre import Centre
from support.json_server import JsonServer, Reply, Request

# Stripe's published test cards.
VISA = "4242424242424242"
MASTERCARD = "5555555555554444"
AMEX = "378282246310005"
DISCOVER = "6011111111111117"
WRONG_CHECK_DIGIT = "4242424242424241"
DECLINED = "4000000000000002"
NO_FUNDS = "4000000000009995"
ALWAYS_AUTHENTICATES = "4000002760003184"
# The error's code and decline code.
DECLINES = {DECLINED: ("card_declined", "generic_decline"), NO_FUNDS: ("card_declined", "insufficient_funds")}

# The default API version of a new account. It is the first that refuses `payment_method_types`.
VERSION = "2026-09-30.endive"
# Amounts in these currencies must be multiples of a number of minor units.
MULTIPLES = {"isk": 100, "ugx": 100} | dict.fromkeys(["bhd", "jod", "kwd", "omr", "tnd"], 10)
MINIMUMS = {"eur": 50, "usd": 50, "gbp": 30, "jpy": 50}
METHOD_FIELDS = {"type", "card[number]", "card[exp_month]", "card[exp_year]", "card[cvc]"}
MOTO = "payment_method_options[card][moto]"
INTENT_FIELDS = {"amount", "currency", "payment_method", "payment_method_types[]", "confirm", "description", MOTO}
INTENT_FIELDS |= {"error_on_requires_action"}


def error(status: int, type: str, code: str | None = None, **fields: Json) -> Reply:
    return Reply({"error": {"type": type, "code": code, "message": "The request has failed.", **fields}}, status)


def invalid(code: str | None, param: str) -> Reply:
    return error(400, "invalid_request_error", code, param=param)


def passes_luhn(number: str) -> bool:
    return sum(sum(divmod(int(digit) * (1 + index % 2), 10)) for index, digit in enumerate(number[::-1])) % 10 == 0


class Stripe(JsonServer):
    """`charges` are those of the `intents` that have succeeded, and `cards` the forms of the PaymentMethods by id.

    Each request for a PaymentIntent takes the next of `faults`:

    - "limited": 429, before the request runs.
    - "restricted": 402 that is no card error, before the request runs.
    - "error": the card is charged, and the response, which is saved for the idempotency key, is 500.
    - "lost": the card is charged, and the response is held until `release`.
    - "busy": the request is held until `release`, and then runs. Meanwhile its idempotency key gets 409.
    """

    def __init__(self, centre: Centre) -> None:
        super().__init__()
        self.key = f"sk_test_{secrets.token_hex(12)}"
        self.accepts_raw_cards = True
        # Whether the search finds the charges yet.
        self.is_indexed = False
        # Whether the key may list PaymentIntents.
        self.may_list = True
        self.intents: list[Json] = []
        self.faults: list[str] = []
        self.cards: dict[str, dict[str, str]] = {}
        self.charges: list[Json] = []
        self._centre = centre
        self._released = threading.Event()
        # By idempotency key: the first request, and its response once it has one.
        self._firsts: dict[str, Request] = {}
        self._responses: dict[str, Reply] = {}

    def __exit__(self, *_: object) -> None:
        self.release()
        super().__exit__()

    def application(self, name: str = "Shop", **fields: Json) -> str:
        """Creates a payment application for this gateway, by default in euros and for unverified callers too."""
        gateway = {"division": self._centre.division, "url": self.url, "secretKey": self.key, "timeoutSeconds": 30}
        rules = {"currency": "EUR", "needsVerification": False}
        return self._centre.create("payment-applications", name, **gateway | rules | fields)

    def release(self) -> None:
        self._released.set()

    def intent_keys(self) -> list[str]:
        """Returns the idempotency key of each request for a PaymentIntent."""
        posts = [each for each in self.requests if (each.method, each.path) == ("POST", "/v1/payment_intents")]
        return [each.headers["idempotency-key"] for each in posts]

    def respond(self, request: Request) -> Reply:
        if request.headers.get("authorization") != f"Bearer {self.key}":
            return error(401, "invalid_request_error")
        if (request.method, request.path) == ("GET", "/v1/payment_intents/search"):
            query = request.query["query"]
            found = [each for each in self.charges if query == f"metadata['payment']:'{each['metadata']['payment']}'"]
            return Reply({"object": "search_result", "has_more": False, "data": found if self.is_indexed else []})
        if (request.method, request.path) == ("GET", "/v1/payment_intents"):
            return self._list(request.query) if self.may_list else error(403, "invalid_request_error")
        create = {"/v1/payment_methods": self._create_method, "/v1/payment_intents": self._create_intent}
        if request.method != "POST" or request.path not in create:
            return error(404, "invalid_request_error")
        if request.headers.get("content-type") != "application/x-www-form-urlencoded":
            return error(400, "invalid_request_error")
        fault = self.faults.pop(0) if self.faults and request.path == "/v1/payment_intents" else None
        if fault == "limited":
            return error(429, "invalid_request_error", "rate_limit")
        if fault == "restricted":
            return error(402, "invalid_request_error")
        key = request.headers.get("idempotency-key") or secrets.token_hex()
        if len(key) > 255:
            return error(400, "invalid_request_error")
        if (first := self._firsts.setdefault(key, request)) is not request:
            return self._replay(key, first, request)
        if fault == "busy":
            self._released.wait()
        reply = create[request.path](request)
        if reply.status == 400:
            # A request that fails validation has not run, so its key stays unused.
            del self._firsts[key]
            return reply
        self._responses[key] = error(500, "api_error") if fault == "error" else reply
        if fault == "lost":
            self._released.wait()
        return self._responses[key]

    def _list(self, query: dict[str, str]) -> Reply:
        if unknown := query.keys() - {"created[gte]", "created[lte]", "limit", "starting_after", "expand[]"}:
            return invalid("parameter_unknown", min(unknown))
        if not 1 <= (limit := int(query.get("limit", 10))) <= 100:
            return invalid("parameter_invalid_integer", "limit")
        first, last = int(query["created[gte]"]), int(query["created[lte]"])
        found = [each for each in reversed(self.intents) if first <= each["created"] <= last]
        if after := query.get("starting_after"):
            found = found[[each["id"] for each in found].index(after) + 1 :]
        page = [dict(each) for each in found[:limit]]
        for each in page:
            if query.get("expand[]") == "data.payment_method" and (id := each["payment_method"]):
                each["payment_method"] = {"id": id, "card": {"last4": self.cards[id]["card[number]"][-4:]}}
        return Reply({"object": "list", "has_more": len(found) > limit, "data": page})

    def _replay(self, key: str, first: Request, request: Request) -> Reply:
        if (first.path, first.form) != (request.path, request.form):
            return error(400, "idempotency_error")
        if saved := self._responses.get(key):
            return Reply(saved.body, saved.status, {"Idempotent-Replayed": "true"})
        return error(409, "idempotency_error", "idempotency_key_in_use")

    def _create_method(self, request: Request) -> Reply:
        form, today = request.form, datetime.date.today()
        if unknown := form.keys() - METHOD_FIELDS:
            return invalid("parameter_unknown", min(unknown))
        if missing := METHOD_FIELDS - {"card[cvc]"} - form.keys():
            return invalid("parameter_missing", min(missing))
        if not self.accepts_raw_cards:
            return error(402, "invalid_request_error")
        number, month, year = form["card[number]"], int(form["card[exp_month]"]), int(form["card[exp_year]"])
        checks = {
            "incorrect_number": passes_luhn(number),
            "invalid_expiry_month": 1 <= month <= 12,
            "invalid_expiry_year": (year, month) >= (today.year, today.month),
            "invalid_cvc": len(form.get("card[cvc]", "000")) in (3, 4),
        }
        if code := next((code for code, is_passed in checks.items() if not is_passed), None):
            return error(402, "card_error", code)
        id = f"pm_{secrets.token_hex(12)}"
        self.cards[id] = form
        card = {"last4": number[-4:], "exp_month": month, "exp_year": year}
        return Reply({"id": id, "object": "payment_method", "type": "card", "card": card})

    def _check_intent(self, request: Request) -> Reply | None:
        form = request.form
        if unknown := {name for name in form.keys() - INTENT_FIELDS if not name.startswith("metadata[")}:
            return invalid("parameter_unknown", min(unknown))
        if "payment_method_types[]" in form and request.headers.get("stripe-version", VERSION) >= VERSION:
            return invalid("payment_method_types_no_longer_supported", "payment_method_types")
        if missing := {"amount", "currency"} - form.keys():
            return invalid("parameter_missing", min(missing))
        if not form["amount"].isdecimal():
            return invalid("parameter_invalid_integer", "amount")
        amount, currency = int(form["amount"]), form["currency"]
        if amount < MINIMUMS.get(currency, 1):
            return invalid("amount_too_small", "amount")
        if amount > 999_999_999_999:
            return invalid("amount_too_large", "amount")
        if amount % MULTIPLES.get(currency, 1):
            return invalid(None, "amount")
        if form.get("payment_method") not in self.cards:
            return invalid("resource_missing", "payment_method")
        return invalid(None, MOTO) if MOTO in form and form.get("confirm") != "true" else None

    def _create_intent(self, request: Request) -> Reply:
        if refusal := self._check_intent(request):
            return refusal
        form = request.form
        intent = {
            "id": f"pi_{secrets.token_hex(12)}",
            "object": "payment_intent",
            "created": int(time.time()),
            "amount": int(form["amount"]),
            "metadata": {name[9:-1]: value for name, value in form.items() if name.startswith("metadata[")},
            **{name: form.get(name) for name in ("currency", "description", "payment_method")},
        }
        if form.get("confirm") != "true":
            return Reply(intent | {"status": "requires_confirmation"})
        number = self.cards[form["payment_method"]]["card[number]"]
        decline = DECLINES.get(number)
        if number == ALWAYS_AUTHENTICATES and form.get(MOTO) != "true":
            if form.get("error_on_requires_action") != "true":
                return Reply(intent | {"status": "requires_action"})
            decline = ("authentication_required", "authentication_required")
        if decline:
            failed = intent | {"status": "requires_payment_method", "payment_method": None}
            self.intents.append(failed)
            return error(402, "card_error", decline[0], decline_code=decline[1], payment_intent=failed)
        self.charges.append(intent | {"status": "succeeded"})
        self.intents.append(self.charges[-1])
        return Reply(self.charges[-1])
