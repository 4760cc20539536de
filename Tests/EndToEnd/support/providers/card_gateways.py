"""Stand-ins for card gateways without Stripe's API. Those for Checkout.com and Adyen follow their OpenAPI documents."""

import json
import secrets
from urllib.parse import urlencode

from support.api import Json
from support.centre import Centre
from support.json_server import JsonServer, Reply, Request
from support.providers.stripe import DECLINED


class CardGateway(JsonServer):
    """`charges` are the requests that have charged a card. Each charge takes the next of `faults`:

    - "lost": the card is charged, and the connection closes without a response.
    - "dropped": the connection closes before the card is charged.
    - A `Reply`: the card is charged, and this is the response.
    """

    def __init__(self, centre: Centre) -> None:
        super().__init__()
        self.key = secrets.token_hex(12)
        self.faults: list[str | Reply] = []
        self.charges: list[Json] = []
        self._centre = centre
        self._responses: dict[str, Reply] = {}

    def document(self, rest: Json, **fields: Json) -> Json:
        gateway = {"division": self._centre.division, "url": self.url, "secretKey": self.key, "timeoutSeconds": 30}
        return gateway | {"currency": "EUR", "needsVerification": False, "rest": rest} | fields

    def create(self, rest: Json, name: str, **fields: Json) -> str:
        return self._centre.create("payment-applications", name, **self.document(rest, **fields))

    def preset(self, id: str) -> Json:
        [preset] = (each for each in self._centre.admin.get("/payment-gateway-presets")["items"] if each["id"] == id)
        return json.loads(json.dumps(preset["rest"]).replace("YOUR_", "example_"))

    def attempts(self) -> list[Request]:
        return [each for each in self.requests if each.method == "POST" and each.path.endswith("/payments")]

    def _charge(self, request: Request, key: str | None) -> Reply:
        fault = self.faults.pop(0) if self.faults else None
        if fault == "dropped":
            raise ConnectionError
        key = key or secrets.token_hex()
        if key not in self._responses:
            self._responses[key] = self._process(request)
        if fault == "lost":
            raise ConnectionError
        return fault or self._responses[key]

    def _process(self, request: Request) -> Reply:
        raise NotImplementedError


class Checkout(CardGateway):
    """While `is_indexed` is false, its list has no payments."""

    def __init__(self, centre: Centre) -> None:
        super().__init__(centre)
        self.is_indexed = True
        self._payments: list[Json] = []

    def application(self, name: str = "Checkout", **fields: Json) -> str:
        return self.create(self.preset("checkout"), name, **fields)

    def respond(self, request: Request) -> Reply:
        if request.headers.get("authorization") != f"Bearer {self.key}":
            return Reply(b"", 401)
        if request.method == "GET":
            found = [each for each in self._payments if each["reference"] == request.query["reference"]]
            data = found if self.is_indexed else []
            return Reply({"limit": 10, "skip": 0, "total_count": len(data), "data": data})
        return self._charge(request, request.headers.get("cko-idempotency-key"))

    def _process(self, request: Request) -> Reply:
        body, source = request.json, request.json["source"]
        numbers = [body["amount"], source["expiry_month"], source["expiry_year"]]
        is_too_long = len(body["reference"]) > 30 or len(body["description"] or "") > 100
        if not all(type(each) is int for each in numbers) or is_too_long:
            return Reply({"error_type": "request_invalid", "error_codes": ["request_body_malformed"]}, 422)
        is_approved = source["number"] != DECLINED
        payment = {"id": f"pay_{secrets.token_hex(13)}", "approved": is_approved, "reference": body["reference"]}
        self._payments.append(payment | {"status": "Captured" if is_approved else "Declined"})
        if is_approved:
            self.charges.append(body | payment)
        return Reply(payment | {"status": "Authorized" if is_approved else "Declined"}, 201)


class Adyen(CardGateway):
    def application(self, name: str = "Adyen", **fields: Json) -> str:
        return self.create(self.preset("adyen"), name, url=f"{self.url}/v71", **fields)

    def respond(self, request: Request) -> Reply:
        if request.headers.get("x-api-key") != self.key or request.path != "/v71/payments":
            return Reply({"status": 401, "errorType": "security"}, 401)
        return self._charge(request, request.headers.get("idempotency-key"))

    def _process(self, request: Request) -> Reply:
        body, id = request.json, secrets.token_hex(8).upper()
        required = {"amount", "merchantAccount", "paymentMethod", "reference", "returnUrl"}
        if required - body.keys() or len(request.headers["idempotency-key"]) > 64 or len(body["reference"]) > 80:
            return Reply({"status": 422, "errorType": "validation"}, 422)
        if body["paymentMethod"]["number"] == DECLINED:
            return Reply({"pspReference": id, "resultCode": "Refused", "refusalReason": "Refused"})
        self.charges.append(body | {"id": id})
        return Reply({"pspReference": id, "resultCode": "Authorised"})


class BillingSystem(CardGateway):
    """An invented CRM with OAuth and forms. It has no idempotency keys, and echoes the card in each response."""

    def interface(self, **charge: Json) -> Json:
        names = ["key", "amount", "currency", "reference", "cardNumber", "cardMonth", "cardYear", "cardCode"]
        request = {
            "path": "/payments",
            "form": [{"name": name, "value": f"{{{{input.{name}}}}}"} for name in names],
            "approved": "body.response == '1'",
            "declined": "body.response == '2'",
            "transaction": "body.receipt",
        }
        access = {"authentication": "oauth", "username": "tandem", "tokenUrl": f"{self.url}/token"}
        return access | {"charge": request | charge}

    def application(self, name: str = "Billing", charge: Json = None, **fields: Json) -> str:
        return self.create(self.interface(**charge or {}), name, **fields)

    def respond(self, request: Request) -> Reply:
        if request.path == "/token":
            is_known = request.form.get("client_secret") == self.key
            return Reply({"access_token": self.key[::-1]}) if is_known else Reply({"error": "invalid_client"}, 400)
        if request.headers.get("authorization") != f"Bearer {self.key[::-1]}":
            return Reply(b"", 401)
        return self._charge(request, None)

    def _process(self, request: Request) -> Reply:
        is_approved = request.form["cardNumber"] != DECLINED
        if is_approved:
            self.charges.append(request.form)
        fields = request.form | {"response": 1 if is_approved else 2, "receipt": f"R-{len(self.charges)}"}
        return Reply(urlencode(fields).encode(), headers={"Content-Type": "text/plain"})
