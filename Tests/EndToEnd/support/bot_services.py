"""Stand-ins for Amazon Lex V2 and Dialogflow ES and CX, each with the same bot, which books a hotel.

Lex's signatures and shapes are checked with botocore and its service model. Dialogflow's paths and fields follow its
discovery documents, and the token exchange follows google-auth.
"""

import json
import re
import secrets
import threading
from collections import defaultdict
from dataclasses import dataclass, field

import botocore.session
import jwt
from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials
from botocore.validate import ParamValidator
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa

from support.api import Json
from support.json_server import JsonServer, Reply, Request
from support.knowledge import Knowledge, slot

QUESTIONS = {"City": "Which city?", "CheckIn": "From which day?", "Nights": "For how many nights?"}
CITIES = ["Paris", "Rome"]
THANKS, PARKING, PARDON = "Thank you.", "Parking is free.", "Pardon?"
CONNECTING, FAREWELL, WELCOME = "Let me find a colleague.", "See you soon.", "Welcome to the hotel desk."
# Tandem's side of the bot. Its names differ from the service's in case and punctuation.
HOTEL = {
    "id": "book-hotel",
    "slots": [slot("city", "Where?"), slot("check_in", "When?", "date"), slot("nights", "How long?", "number")],
}


@dataclass
class Session:
    """The dialog behind all three services."""

    intent: str | None = None
    slots: dict[str, str] = field(default_factory=dict)

    @property
    def missing(self) -> str | None:
        return next((name for name in QUESTIONS if name not in self.slots), None)

    def read(self, text: str) -> str | None:
        """Returns the matched intent. "" means a slot's value, and None no match."""
        if self.intent and self.missing:
            shape = {"City": "|".join(CITIES), "CheckIn": r"\d{4}-\d\d-\d\d", "Nights": r"\d+|many"}[self.missing]
            if match := re.search(shape, text):
                self.slots[self.missing] = match[0]
                return ""
            return None
        names = {"hotel": "BookHotel", "parking": "Parking", "complaint": "Complaint", "farewell": "Farewell"}
        found = next((name for word, name in names.items() if word in text.lower()), None)
        self.intent, self.slots = (found if found == "BookHotel" else None), {}
        return found


class BotService(JsonServer):
    """`fault` replaces the response to a turn, and `gate`, while it is cleared, delays it."""

    def __init__(self) -> None:
        super().__init__()
        self.sessions: dict[str, Session] = defaultdict(Session)
        self.turns: list[Json] = []
        self.fault: Reply | None = None
        self.gate = threading.Event()
        self.gate.set()

    def __exit__(self, *_: object) -> None:
        self.gate.set()
        super().__exit__()

    def wait(self, minutes: int) -> None:
        """Forgets the sessions that do not last for this long."""
        if 60 * minutes >= self.memory_seconds():
            self.sessions.clear()

    def memory_seconds(self) -> int:
        raise NotImplementedError

    def fields(self) -> Json:
        """Returns the fields that connect a bot to this service."""
        raise NotImplementedError

    def bot(self, knowledge: Knowledge, **fields: Json) -> str:
        return knowledge.bot(**{"intents": [HOTEL], "engineTimeoutSeconds": 10} | self.fields() | fields)

    def _faulty(self, request: Request) -> Reply | None:
        self.turns.append(request.json)
        self.gate.wait()
        return self.fault


class Lex(BotService):
    OPERATION = botocore.session.get_session().get_service_model("lexv2-runtime").operation_model("RecognizeText")
    PATH = re.compile(re.sub(r"\{(\w+)\}", r"(?P<\1>[^/]+)", OPERATION.http["requestUri"]))

    def __init__(self) -> None:
        super().__init__()
        self.secret = secrets.token_urlsafe(30)
        # Set for temporary credentials.
        self.token: str | None = None
        # The session attributes that a Lambda function adds.
        self.own_attributes: Json = {}
        self.attributes: Json = {}

    def memory_seconds(self) -> int:
        return 300

    def fields(self) -> Json:
        names = {"region": "eu-west-1", "botId": "HOTELBOT01", "aliasId": "TSTALIASID", "accessKeyId": "TESTKEY1"}
        return {"recognition": "lex", "lex": names | {"endpoint": self.url}, "secretAccessKey": self.secret}

    def respond(self, request: Request) -> Reply:
        if not self._is_signed(request):
            return self.error(403, "InvalidSignatureException", "The signature does not match.")
        path = self.PATH.fullmatch(request.path)
        if not path or path["botId"] != "HOTELBOT01":
            return self.error(404, "ResourceNotFoundException", "There is no such bot.")
        report = ParamValidator().validate(path.groupdict() | request.json, self.OPERATION.input_shape)
        if report.has_errors() or len(request.json["text"]) > 1024:
            return self.error(400, "ValidationException", report.generate_report())
        if fault := self._faulty(request):
            return fault
        body = self._turn(self.sessions[path["sessionId"]], request.json["text"]) | {"sessionId": path["sessionId"]}
        # A request's attributes replace all of the session's.
        given = request.json.get("sessionState", {}).get("sessionAttributes", self.attributes)
        self.attributes = body["sessionState"]["sessionAttributes"] = given | self.own_attributes
        assert not ParamValidator().validate(body, self.OPERATION.output_shape).has_errors()
        slots = body["sessionState"]["intent"]["slots"]
        if body["sessionState"]["intent"]["name"] == "BookHotel":
            # The service sends null for an empty slot, which the model cannot express.
            slots |= {name: None for name in QUESTIONS if name not in slots}
        return Reply(body)

    @staticmethod
    def error(status: int, kind: str, message: str) -> Reply:
        return Reply({"message": message}, status, {"x-amzn-ErrorType": kind})

    def _is_signed(self, request: Request) -> bool:
        scope = r"TESTKEY1/\d{8}/eu-west-1/lex/aws4_request"
        shape = f"AWS4-HMAC-SHA256 Credential={scope}, ?SignedHeaders=(.+), ?Signature=(.+)"
        given = re.fullmatch(shape, request.headers.get("authorization", ""))
        if not given:
            return False
        headers = {name: request.headers[name] for name in given[1].split(";")}
        if headers.get("x-amz-security-token") != self.token:
            return False
        same = AWSRequest("POST", self.url + request.path, headers, request.content)
        same.context["timestamp"] = request.headers["x-amz-date"]
        signer = SigV4Auth(Credentials("TESTKEY1", self.secret), "lex", "eu-west-1")
        return given[2] == signer.signature(signer.string_to_sign(same, signer.canonical_request(same)), same)

    def _turn(self, session: Session, text: str) -> Json:
        def state(name: str, progress: str, action: Json, *said: str, confirmation: str = "None") -> Json:
            slots = {key: {"value": {"interpretedValue": value}} for key, value in session.slots.items()}
            intent = {"name": name, "state": progress, "slots": slots, "confirmationState": confirmation}
            return {
                "sessionState": {"dialogAction": action, "intent": intent},
                "interpretations": [{"intent": intent, "nluConfidence": {"score": 0.91}}],
                "messages": [{"contentType": "PlainText", "content": each} for each in said],
            }

        close = {"type": "Close"}
        if session.intent and not session.missing:
            session.intent = None
            if text.lower() == "yes":
                return state("BookHotel", "ReadyForFulfillment", close, THANKS, confirmation="Confirmed")
            return state("BookHotel", "Failed", close, "No booking, then.", confirmation="Denied")
        matched = session.read(text)
        if not session.intent:
            name, said = ("Parking", PARKING) if matched == "Parking" else ("FallbackIntent", PARDON)
            return state(name, "Fulfilled", close, said)
        if not session.missing:
            return state("BookHotel", "InProgress", {"type": "ConfirmIntent"}, "Shall I book it?")
        body = state("BookHotel", "InProgress", {"type": "ElicitSlot", "slotToElicit": session.missing})
        if session.missing == "City":
            buttons = [{"text": city, "value": f"city {city}"} for city in CITIES]
            card = {"title": QUESTIONS["City"], "buttons": buttons}
            return body | {"messages": [{"contentType": "ImageResponseCard", "imageResponseCard": card}]}
        return body | {"messages": [{"contentType": "SSML", "content": f"<speak>{QUESTIONS[session.missing]}</speak>"}]}


class Dialogflow(BotService):
    """Also issues the tokens. Clearing `tokens` revokes them."""

    ACCOUNT = "tandem@hotel-desk.iam.gserviceaccount.com"
    EDITION = ""
    PATH = ""
    # The known fields of a request's objects.
    FIELDS: Json = None
    # The seconds by which a client's clock may differ.
    leeway = 60.0

    def __init__(self) -> None:
        super().__init__()
        self.key = rsa.generate_private_key(65537, 2048)
        self.tokens: list[str] = []
        pem = self.key.private_bytes(
            serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
        ).decode()
        account = {"type": "service_account", "client_email": self.ACCOUNT, "private_key_id": "k1", "private_key": pem}
        self.secret = json.dumps(account | {"token_uri": f"{self.url}/token"}, indent=2)

    def fields(self, **others: Json) -> Json:
        agent = {"edition": self.EDITION, "project": "hotel-desk", "endpoint": self.url}
        agent |= {"location": "europe-west1", "agent": "a-1"} if self.EDITION == "cx" else {}
        return {"recognition": "dialogflow", "dialogflow": agent | others, "serviceAccountKey": self.secret}

    def respond(self, request: Request) -> Reply:
        if request.path == "/token":
            return self._grant(request.form)
        if request.headers.get("authorization", "").removeprefix("Bearer ") not in self.tokens:
            return self.error(401, "UNAUTHENTICATED", "Request had invalid authentication credentials.")
        path = re.fullmatch(self.PATH + r"/sessions/([\w-]{1,36}):detectIntent", request.path)
        if not path:
            return self.error(404, "NOT_FOUND", "No agent was found.")
        query = request.json["queryInput"]
        objects = request.json | query
        is_known = all(set(objects.get(name, {})) <= known for name, known in self.FIELDS.items())
        text = query.get("text", {}).get("text")
        if not is_known or "languageCode" not in json.dumps(query) or not ("event" in query or 0 < len(text) <= 256):
            return self.error(400, "INVALID_ARGUMENT", "Invalid JSON payload received.")
        return self._faulty(request) or Reply({"queryResult": self._turn(self.sessions[path[1]], text)})

    @staticmethod
    def error(status: int, kind: str, message: str) -> Reply:
        return Reply({"error": {"code": status, "status": kind, "message": message}}, status)

    def _grant(self, form: dict[str, str]) -> Reply:
        audience = "https://oauth2.googleapis.com/token"
        options = {"audience": audience, "issuer": self.ACCOUNT, "options": {"require": ["exp", "iat"]}}
        try:
            claims = jwt.decode(form["assertion"], self.key.public_key(), ["RS256"], leeway=self.leeway, **options)
        except jwt.InvalidTokenError:
            return Reply({"error": "invalid_grant", "error_description": "Invalid JWT Signature."}, 400)
        assert form["grant_type"] == "urn:ietf:params:oauth:grant-type:jwt-bearer"
        assert claims["scope"] == "https://www.googleapis.com/auth/dialogflow" and claims["exp"] - claims["iat"] <= 3600
        self.tokens.append(secrets.token_urlsafe())
        return Reply({"access_token": self.tokens[-1], "expires_in": 3599, "token_type": "Bearer"})

    def _turn(self, session: Session, text: str | None) -> Json:
        """Returns the query's result. Without a text, the query is an event."""
        raise NotImplementedError

    @staticmethod
    def _said(session: Session, matched: str | None) -> Json:
        texts = {"Parking": PARKING, "Complaint": CONNECTING, "Farewell": FAREWELL, "Welcome": WELCOME}
        text = QUESTIONS.get(session.missing or "", THANKS) if session.intent else texts.get(matched or "", PARDON)
        return {"text": {"text": [text]}}

    @staticmethod
    def _parameters(session: Session, date: Json) -> Json:
        nights = session.slots.get("Nights", "")
        values = {
            "city": session.slots.get("City"),
            "check-in": date,
            "nights": float(nights) if nights.isdigit() else nights,
        }
        return {name: value for name, value in values.items() if value}


class DialogflowES(Dialogflow):
    EDITION = "es"
    PATH = r"/v2/projects/hotel-desk(?:/locations/[\w-]+)?/agent(?:/environments/live/users/-)?"
    FIELDS = {
        "queryInput": {"text", "event"},
        "text": {"text", "languageCode"},
        "event": {"name", "languageCode", "parameters"},
        "queryParams": {"timeZone", "contexts", "resetContexts", "payload"},
    }

    def memory_seconds(self) -> int:
        return 20 * 60

    def _turn(self, session: Session, text: str | None) -> Json:
        matched = "Welcome" if text is None else session.read(text)
        name = session.intent or matched
        marks = {None: "isFallback", "Complaint": "liveAgentHandoff", "Farewell": "endInteraction"}
        intent = {"displayName": name or "Default Fallback Intent"} | ({marks[name]: True} if name in marks else {})
        result = {
            "intent": intent,
            "intentDetectionConfidence": 0.91,
            "fulfillmentMessages": [self._said(session, matched)],
        }
        if session.intent:
            day = session.slots.get("CheckIn")
            empty = dict.fromkeys(["city", "check-in", "nights"], "")
            result["parameters"] = empty | self._parameters(session, day and f"{day}T12:00:00+01:00")
        if not (session.intent and session.missing):
            return result | {"allRequiredParamsPresent": True}
        context = f"projects/hotel-desk/agent/sessions/s/contexts/bookhotel_dialog_params_{session.missing.lower()}"
        if session.missing == "City":
            result["fulfillmentMessages"].append({"platform": "FACEBOOK", "quickReplies": {"quickReplies": CITIES}})
        return result | {"outputContexts": [{"name": context, "lifespanCount": 1}]}


class DialogflowCX(Dialogflow):
    EDITION = "cx"
    PATH = r"/v3/projects/hotel-desk/locations/europe-west1/agents/a-1(?:/environments/live)?"
    FIELDS = {
        "queryInput": {"text", "event", "intent", "languageCode"},
        "text": {"text"},
        "event": {"event"},
        "queryParams": {"timeZone", "parameters", "payload", "channel", "sessionTtl"},
    }

    def memory_seconds(self) -> int:
        seconds = int(self.turns[-1]["queryParams"].get("sessionTtl", "1800s").removesuffix("s"))
        assert seconds <= 86_400
        return seconds

    def _turn(self, session: Session, text: str | None) -> Json:
        matched = "Welcome" if text is None else session.read(text)
        match = {"matchType": "NO_MATCH" if matched is None else "INTENT" if matched else "PARAMETER_FILLING"}
        match |= {"intent": {"displayName": matched}, "confidence": 0.91} if matched else {}
        messages = [self._said(session, matched)]
        if session.intent and session.missing == "City":
            chips = {"type": "chips", "options": [{"text": city} for city in CITIES]}
            messages.append({"payload": {"richContent": [[chips]]}})
        if session.intent and not session.missing:
            messages.append({"conversationSuccess": {}})
        messages += {"Complaint": [{"liveAgentHandoff": {}}], "Farewell": [{"endInteraction": {}}]}.get(
            matched or "", []
        )
        parts = map(float, session.slots["CheckIn"].split("-")) if "CheckIn" in session.slots else ()
        date = dict(zip(("year", "month", "day"), parts, strict=False))
        return {"match": match, "responseMessages": messages, "parameters": self._parameters(session, date)}


SERVICES = {"lex": Lex, "dialogflow-es": DialogflowES, "dialogflow-cx": DialogflowCX}


def booking_flow(knowledge: Knowledge, bot: str, **fields: Json) -> str:
    """Publishes a flow that says the booking's values, and then returns to the bot."""
    text = "{{request.intent}}: {{request.city}}, {{request.nights + 1}} days, in {{request.check_in.substring(0, 7)}}"
    booked = {"id": "booked", "type": "say", "text": text, "next": "bot"}
    return knowledge.flow(bot, booked, tasks=[{"intent": "book-hotel", "next": "booked"}], **fields)
