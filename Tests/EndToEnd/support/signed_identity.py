"""A site that vouches for its signed-in customers. PyJWT signs, as it would on the site's server."""

from datetime import datetime

import jwt

from support.api import Json
from support.centre import Centre
from support.widget_page import WidgetPage

SECRET = "the-secret-of-the-shop-with-32-characters"
SIGNING = {"signedIdentity": True, "identitySecret": SECRET}


def sign(centre: Centre, user: str, secret: str = SECRET, seconds: int = 3600, **claims: Json) -> str:
    """Returns an identity that lasts `seconds` on the stack's clock. None leaves a claim out."""
    now = datetime.fromisoformat(centre.admin.get("/conversations", limit=1)["asOf"]).timestamp()
    usual = {"sub": user, "name": user.title(), "email": centre.email(user), "exp": int(now) + seconds}
    return jwt.encode({name: value for name, value in (usual | claims).items() if value is not None}, secret, "HS256")


def identify(widget: WidgetPage, identity: str | None) -> str | None:
    """Signs in as a site does, with a function that returns `window.identity`. Returns the reason of a refusal."""
    script = """(identity) => new Promise((resolve) => {
        window.identity = identity;
        (window.tandemChatReady ??= []).push((chat) =>
            chat.identify(async () => window.identity).then(() => resolve(null), (error) => resolve(error.message)));
    })"""
    return widget.page.evaluate(script, identity)
