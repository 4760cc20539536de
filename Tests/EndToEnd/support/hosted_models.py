"""Chat models that refuse parameters, reason and fail as the hosted services do.

The requests are checked against the types of OpenAI's own client.
"""

import json
from collections.abc import Callable
from typing import get_type_hints

from openai.types import EmbeddingCreateParams
from openai.types.audio import SpeechCreateParams
from openai.types.audio.transcription_create_params import TranscriptionCreateParamsNonStreaming
from openai.types.chat.completion_create_params import CompletionCreateParamsNonStreaming
from pydantic import TypeAdapter

from support.api import Json
from support.centre import Centre
from support.json_server import Reply, Request
from support.model_stand_in import ModelStandIn

REQUEST_TYPES = {
    "/v1/chat/completions": CompletionCreateParamsNonStreaming,
    "/v1/embeddings": EmbeddingCreateParams,
    "/v1/audio/speech": SpeechCreateParams,
}
REASONING = "Refunds reach your account, so the item is in its original box."
# The tokens that a reasoning model needs before it answers.
REASONING_TOKENS = 600


def completion(content: Json, ending: str = "stop", **fields: Json) -> Reply:
    message = {"role": "assistant", "content": content, **fields}
    return Reply({"object": "chat.completion", "choices": [{"index": 0, "message": message, "finish_reason": ending}]})


def error(status: int, message: str, code: str | None = None, param: str | None = None, **headers: str) -> Reply:
    return Reply({"error": {"message": message, "type": "api_error", "param": param, "code": code}}, status, headers)


def openai_reasoning(body: Json, answer: str) -> Reply:
    if "max_tokens" in body:
        text = (
            "Unsupported parameter: 'max_tokens' is not supported with this model. Use 'max_completion_tokens' instead."
        )
        return error(400, text, "unsupported_parameter", "max_tokens")
    if body.get("temperature", 1) != 1:
        return error(400, "Unsupported value: 'temperature' does not support 0 with this model.", param="temperature")
    if (effort := body.get("reasoning_effort")) in ("none", "minimal"):
        return error(400, f"Unsupported value: '{effort}' is not supported with this model.", param="reasoning_effort")
    return completion(answer) if body["max_completion_tokens"] > REASONING_TOKENS else completion("", "length")


def anthropic(body: Json, answer: str) -> Reply:
    return error(400, "`temperature` is deprecated for this model.") if "temperature" in body else completion(answer)


def gemini(body: Json, answer: str) -> Reply:
    """Its errors are lists, and its reasoning is hidden but counts."""
    if body.get("reasoning_effort") == "none":
        text = "Request contains an invalid argument."
        return Reply([{"error": {"code": 400, "message": text, "status": "INVALID_ARGUMENT"}}], 400)
    return completion(answer) if body["max_tokens"] > REASONING_TOKENS else completion(answer[:-12], "length")


def mistral(body: Json, answer: str) -> Reply:
    for name in body.keys() & {"max_completion_tokens", "reasoning_effort"}:
        detail = {"type": "extra_forbidden", "loc": ["body", name], "msg": "Extra inputs are not permitted"}
        return Reply({"object": "error", "message": {"detail": [detail]}, "type": "invalid_request_error"}, 422)
    thinking = {"type": "thinking", "thinking": [{"type": "text", "text": REASONING}]}
    if body["max_tokens"] <= REASONING_TOKENS:
        return completion([thinking], "length")
    return completion([thinking, {"type": "text", "text": answer}])


def ollama(body: Json, answer: str) -> Reply:
    if body.get("reasoning_effort") == "none":
        return completion(answer)
    return completion("", "length", reasoning=REASONING)


def small_window(body: Json, answer: str) -> Reply:
    """Ollama with its default of 4,096 tokens reads only the end of a longer prompt, and reports no error."""
    tokens = len(json.dumps(body["messages"])) // 4
    return Reply(completion(answer).body | {"usage": {"prompt_tokens": tokens if tokens <= 4096 else 2050}})


def vllm(body: Json, answer: str) -> Reply:
    """It has a small context and no reasoning parser. The chat template opens the reasoning, and has no system role."""
    limit = body.get("max_tokens") or body.get("max_completion_tokens") or 0
    if body["messages"][0]["role"] == "system":
        return Reply({"object": "error", "message": "System role not supported", "type": "BadRequestError"}, 400)
    if limit > 4000:
        return error(400, f"'max_tokens' or 'max_completion_tokens' is too large: {limit}.")
    return completion(f"{REASONING}\n</think>\n\n{answer}")


def llama_cpp(body: Json, answer: str) -> Reply:
    if body["max_tokens"] <= REASONING_TOKENS:
        return completion(f"<think>{REASONING}", "length")
    return completion(f"<think>{REASONING}</think>\n{answer}")


DIALECTS: dict[str, Callable[[Json, str], Reply]] = {
    each.__name__: each for each in (openai_reasoning, anthropic, gemini, mistral, ollama, vllm, llama_cpp)
}


class HostedModels(ModelStandIn):
    """The chat models of `DIALECTS`. `replies` are sent first, one for each request."""

    def __init__(self, centre: Centre) -> None:
        super().__init__(centre)
        self.replies: list[Reply] = []
        # Returns the refusal of a request for the embeddings of these texts, or None.
        self.embedding_refusal: Callable[[list[str]], Reply | None] = lambda texts: None

    def serve(self, request: Request) -> Reply:
        if self.replies:
            return self.replies.pop(0)
        if request.path.endswith("/embeddings") and (refusal := self.embedding_refusal(request.json["input"])):
            return refusal
        if request.path.endswith("/chat/completions") and request.json["model"] == small_window.__name__:
            return small_window(request.json, self._complete(request.json["messages"]))
        if request.path.endswith("/chat/completions") and (dialect := DIALECTS.get(request.json["model"])):
            return dialect(request.json, self._complete(request.json["messages"]))
        return super().serve(request)

    def check_requests(self) -> None:
        adapters = {path: TypeAdapter(kind) for path, kind in REQUEST_TYPES.items()}
        for request in self.requests:
            if request.path not in REQUEST_TYPES:
                names = {name.removesuffix("[]") for name in request.parts}
                assert names <= get_type_hints(TranscriptionCreateParamsNonStreaming).keys()
                continue
            body = adapters[request.path].validate_python(request.json)
            # Pydantic drops unknown fields, and checks an iterable only while it is read.
            assert body.keys() == request.json.keys()
            assert len(list(body.get("messages", []))) == len(request.json.get("messages", []))
