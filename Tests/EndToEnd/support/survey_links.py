"""A customer who has received a survey's link."""

import re

import httpx

from support.api import Api, Json
from support.outbound import account_of
from support.quality import Quality


def survey_action(quality: Quality, sender: Json, **fields: Json) -> Json:
    """Returns the field `survey` of a policy, with the standard form and a mailbox or number as the sender."""
    return {"form": quality.survey_form(), "account": account_of(sender), **fields}


class SurveyLink:
    """The only link to a survey in a message. It is used without credentials."""

    def __init__(self, quality: Quality, text: str) -> None:
        [self.url] = re.findall(r"http\S+/survey/[\w-]+", text)
        self._http = Api(quality.centre.url).http

    def open(self) -> httpx.Response:
        return self._http.get(self.url)

    def answer(self, **answers: str | int) -> httpx.Response:
        return self._http.post(self.url, data=answers)
