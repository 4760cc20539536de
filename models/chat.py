"""POST /v1/chat/completions, without streaming: a Llama-style instruction model that reads ChatML."""

import argparse
import threading
import time
import uuid
from collections.abc import Iterator
from dataclasses import dataclass

import numpy as np
from aiohttp import web

from .chat_request import DEFAULT_REPLY_TOKENS, MAX_CONTEXT_TOKENS, ChatRequest, Message
from .endpoint import Endpoint
from .errors import RequestError, StartError
from .fields import Fields
from .llama import Floats, Llama, softmax
from .model_files import ModelFiles

DEFAULT_MODEL = "HuggingFaceTB/SmolLM2-360M-Instruct"
# The model was trained on conversations that start with a system message.
DEFAULT_INSTRUCTION = Message("system", "You are a helpful assistant.")
# Bounds the memory of one step, and the time until a cancellation takes effect.
PROMPT_TOKENS_PER_STEP = 128
# Below this, dividing by the temperature could overflow, and sampling equals taking the best token.
MIN_SAMPLING_TEMPERATURE = 1e-4


@dataclass
class Reply:
    prompt_tokens: int
    completion_tokens: int = 0
    text: str = ""
    finish_reason: str = "length"


def choose_token(logits: Floats, chat: ChatRequest, random: np.random.Generator) -> int:
    if chat.temperature < MIN_SAMPLING_TEMPERATURE:
        return int(logits.argmax())
    order = np.argsort(-logits)
    cumulative = np.cumsum(softmax(logits[order] / chat.temperature), dtype=np.float64)
    nucleus = cumulative[: np.searchsorted(cumulative, chat.top_p) + 1]
    return int(order[np.searchsorted(nucleus, random.random() * nucleus[-1])])


class Chat(Endpoint):
    path = "/v1/chat/completions"

    def __init__(self, files: ModelFiles) -> None:
        super().__init__(files.name)
        self._tokenizer = files.tokenizer()
        start, end = (self._tokenizer.token_to_id(marker) for marker in ("<|im_start|>", "<|im_end|>"))
        if start is None or end is None:
            raise StartError(f"{files.source} is not a chat model like {DEFAULT_MODEL}: it has no ChatML tokens.")
        self._start_token, self._end_token = start, end
        try:
            self._llama = Llama(files.path("config.json"), files.path("model.safetensors"))
            self._llama.advance([start], self._llama.new_cache(1))
        except (OSError, ValueError, LookupError, TypeError, AttributeError) as error:
            raise StartError(f"{files.source} is not a chat model like {DEFAULT_MODEL}: {error!r}") from None
        self._context_tokens = min(MAX_CONTEXT_TOKENS, self._llama.max_positions)

    async def respond(self, request: web.Request) -> web.Response:
        fields = await Fields.read(request)
        self.check_model(fields)
        chat = ChatRequest.read(fields)
        reply = await self.compute(lambda cancelled: self._reply(chat, cancelled))
        message = {"role": "assistant", "content": reply.text, "refusal": None}
        completion = {
            "id": f"chatcmpl-{uuid.uuid4().hex}",
            "object": "chat.completion",
            "created": int(time.time()),
            "model": self.model,
            "choices": [{"index": 0, "message": message, "logprobs": None, "finish_reason": reply.finish_reason}],
            "usage": {
                "prompt_tokens": reply.prompt_tokens,
                "completion_tokens": reply.completion_tokens,
                "total_tokens": reply.prompt_tokens + reply.completion_tokens,
            },
        }
        return web.json_response(completion)

    def _prompt(self, messages: list[Message]) -> list[int]:
        def encode(text: str) -> list[int]:
            # A marker inside a message stays text, so that the message cannot start another role's turn.
            ids: list[int] = self._tokenizer.encode(text, add_special_tokens=False, encode_special_tokens=True).ids
            return ids

        tokens = []
        for message in messages if messages[0].role == "system" else [DEFAULT_INSTRUCTION, *messages]:
            tokens += [self._start_token, *encode(f"{message.role}\n{message.content}"), self._end_token, *encode("\n")]
        return [*tokens, self._start_token, *encode("assistant\n")]

    def _reply(self, chat: ChatRequest, cancelled: threading.Event) -> Reply:
        prompt = self._prompt(chat.messages)
        remaining = self._context_tokens - len(prompt)
        if (needed := chat.max_tokens or 1) > remaining:
            sizes = f"The messages have {len(prompt)} tokens and the reply needs {needed}"
            message = f"{sizes}; the limit for both together is {self._context_tokens}. Shorten one of them."
            raise RequestError(message, "messages", "context_length_exceeded")
        reply, tokens = Reply(len(prompt)), []
        for token in self._generate(prompt, chat.max_tokens or min(DEFAULT_REPLY_TOKENS, remaining), chat, cancelled):
            tokens.append(token)
            reply.completion_tokens = len(tokens)
            reply.text = self._tokenizer.decode(tokens, skip_special_tokens=True)
            stops = [reply.text.index(stop) for stop in chat.stop if stop in reply.text]
            if stops or token == self._end_token:
                reply.text, reply.finish_reason = reply.text[: min(stops, default=None)], "stop"
                break
        return reply

    def _generate(self, prompt: list[int], count: int, chat: ChatRequest, cancelled: threading.Event) -> Iterator[int]:
        random = np.random.default_rng(None if chat.seed is None else chat.seed % 2**64)
        cache = self._llama.new_cache(len(prompt) + count)
        tokens = list(prompt)
        while len(tokens) < len(prompt) + count and not cancelled.is_set():
            logits = self._llama.advance(tokens[cache.length : cache.length + PROMPT_TOKENS_PER_STEP], cache)
            if cache.length == len(tokens):
                tokens.append(choose_token(logits, chat, random))
                yield tokens[-1]


def add_options(parser: argparse.ArgumentParser) -> None:
    description = "also serve chat, with this hub name or folder (without MODEL: %(const)s)"
    parser.add_argument("--chat", metavar="MODEL", nargs="?", const=DEFAULT_MODEL, help=description)


def load(options: argparse.Namespace) -> Endpoint | None:
    return Chat(ModelFiles(options.chat)) if options.chat else None
