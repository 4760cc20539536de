"""The server of `make models`, with real models."""

import base64
import json
import math
import signal
import struct
import subprocess
from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path

import httpx
import psutil
import pytest

from support.ports import reserve_port
from support.processes import ROOT
from support.real_models import COMMAND, NO_SPEECH, real_models
from support.waiting import until

MINILM = "all-MiniLM-L6-v2"
SMOLLM = "SmolLM2-135M-Instruct"
JSON = {"Content-Type": "application/json"}
CAPITAL = "What is the capital of France?"
# Occupies the chat model for much longer than a short request does.
LONG_CHAT = {"model": SMOLLM, "messages": [{"role": "user", "content": "Count on: " + "1, 2, 3, " * 400}]}


def connect(models):
    return httpx.Client(base_url=models.url, trust_env=False, timeout=300)


@pytest.fixture(scope="module")
def models():
    with real_models(chat=True) as models:
        yield models


@pytest.fixture
def client(models):
    with connect(models) as client:
        yield client


def post(client, path, body):
    # Unlike httpx's encoder, json.dumps can write NaN and unpaired surrogates.
    return client.post(path, content=json.dumps(body), headers=JSON)


def embeddings(client, texts, **fields):
    return post(client, "/embeddings", {"model": MINILM, "input": texts, **fields})


def vectors(client, texts, **fields):
    return [item["embedding"] for item in embeddings(client, texts, **fields).raise_for_status().json()["data"]]


def chat(client, question=CAPITAL, **fields):
    body = {"model": SMOLLM, "messages": [{"role": "user", "content": question}], "temperature": 0, **fields}
    return post(client, "/chat/completions", body)


def reply(response):
    [choice] = response.raise_for_status().json()["choices"]
    return choice["message"]["content"], choice["finish_reason"]


def similarity(left, right):
    return sum(a * b for a, b in zip(left, right, strict=True))


def refusal(response):
    error = response.json()["error"]
    assert set(error) == {"message", "type", "param", "code"}
    assert error["message"]
    return response.status_code, error["param"], error["code"]


def test_the_list_names_both_models(client):
    listing = client.get("/models").json()
    assert listing["object"] == "list"
    assert [(model["id"], model["object"]) for model in listing["data"]] == [(MINILM, "model"), (SMOLLM, "model")]


def test_embeddings_are_unit_vectors_that_place_paraphrases_together(client):
    texts = ["I lost my credit card", "My bank card has gone missing", "What time does the shop open on Sunday?"]
    lost, missing, opening = vectors(client, texts)
    for vector in (lost, missing, opening):
        assert len(vector) == 384
        assert math.hypot(*vector) == pytest.approx(1, abs=1e-5)
    assert similarity(lost, missing) > 0.6
    assert similarity(lost, opening) < 0.2


def test_a_text_has_the_same_embedding_alone_and_in_a_full_request(client):
    texts = [f"Order {number} is {'very ' * (number * 7 % 23)}late" for number in range(256)]
    data = embeddings(client, texts).json()["data"]
    assert [item["index"] for item in data] == list(range(256))
    for index in (0, 1, 100, 255):
        assert data[index]["embedding"] == pytest.approx(vectors(client, texts[index])[0], abs=1e-5)


def test_base64_holds_the_same_numbers_as_little_endian_floats(client):
    [encoded] = vectors(client, "Grüße 👋", encoding_format="base64")
    assert list(struct.unpack("<384f", base64.b64decode(encoded))) == vectors(client, "Grüße 👋")[0]


def test_only_the_first_256_tokens_of_a_text_count(client):
    start = "word " * 254
    assert vectors(client, start + "refund " * 1000) == vectors(client, start)
    assert embeddings(client, start + "refund").json()["usage"] == {"prompt_tokens": 256, "total_tokens": 256}


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({"model": "text-embedding-3-small"}, (404, "model", "model_not_found")),
        ({"model": SMOLLM}, (404, "model", "model_not_found")),
        ({"model": None}, (400, "model", "missing_required_parameter")),
        ({"input": None}, (400, "input", "missing_required_parameter")),
        ({"input": ""}, (400, "input", "invalid_value")),
        ({"input": []}, (400, "input", "invalid_value")),
        ({"input": ["a"] * 257}, (400, "input", "invalid_value")),
        ({"input": ["a", "a" * 32_769]}, (400, "input[1]", "invalid_value")),
        ({"input": [101, 102]}, (400, "input[0]", "invalid_type")),
        ({"input": "\ud83d"}, (400, "input", "invalid_value")),
        ({"encoding_format": "int8"}, (400, "encoding_format", "invalid_value")),
        ({"dimensions": 128}, (400, "dimensions", "unsupported_value")),
        ({"inputs": "a"}, (400, "inputs", "unsupported_parameter")),
    ],
)
def test_an_invalid_embedding_request_is_refused(client, fields, expected):
    assert refusal(embeddings(client, "a", **fields)) == expected


@pytest.mark.parametrize(
    ("content", "headers", "status", "code"),
    [
        pytest.param(b"{", JSON, 400, "invalid_json", id="cut off"),
        pytest.param(b'"\xff"', JSON, 400, "invalid_json", id="not UTF-8"),
        pytest.param(b"[" * 100_000, JSON, 400, "invalid_json", id="deeply nested"),
        pytest.param(b"[]", JSON, 400, "invalid_type", id="no object"),
        pytest.param(b" " * (4 * 2**20 + 1), JSON, 413, "body_too_large", id="too large"),
        pytest.param(b"{}", {"Content-Type": "text/plain"}, 415, "unsupported_media_type", id="wrong type"),
        pytest.param(b"no gzip data", {**JSON, "Content-Encoding": "gzip"}, 400, "invalid_body", id="wrong encoding"),
    ],
)
def test_an_invalid_body_is_refused(client, content, headers, status, code):
    assert refusal(client.post("/embeddings", content=content, headers=headers)) == (status, None, code)


def test_unknown_paths_and_methods_get_json_errors(client):
    assert refusal(client.post("/audio/speech", json={})) == (404, None, "unknown_url")
    assert refusal(client.get("/embeddings")) == (405, None, "method_not_allowed")


def test_chat_gives_the_same_reply_as_the_reference_implementation(client):
    # The expected reply is that of Hugging Face's transformers, with greedy decoding in float32.
    response = chat(client)
    assert reply(response) == ("The capital of France is Paris.", "stop")
    assert response.json()["usage"] == {"prompt_tokens": 27, "completion_tokens": 8, "total_tokens": 35}


def test_chat_reads_a_conversation_of_several_hundred_tokens(client):
    messages = [
        {"role": "developer", "content": "Answer briefly."},
        {"role": "user", "content": [{"type": "text", "text": "My order number is 48213."}]},
        {"role": "assistant", "content": "Thank you. We ship on weekdays, and most parcels arrive in two days. " * 20},
        {"role": "user", "content": "What is my order number?"},
    ]
    assert "48213" in reply(chat(client, messages=messages, max_tokens=30))[0]


def test_a_reply_ends_at_the_token_limit_or_before_a_stop_sequence(client):
    assert reply(chat(client, max_tokens=3)) == ("The capital of", "length")
    assert reply(chat(client, max_completion_tokens=1)) == ("The", "length")
    assert reply(chat(client, stop=["Paris", "ance is"])) == ("The capital of Fr", "stop")


def test_sampling_depends_on_the_seed_and_top_p(client):
    def story(**fields):
        return reply(chat(client, "Tell me a story.", max_tokens=12, **fields))

    assert story(temperature=1.5, seed=1) == story(temperature=1.5, seed=1) != story(temperature=1.5, seed=-1)
    assert story(temperature=1.5, top_p=0) == story(temperature=0)


def test_a_turn_marker_in_a_message_is_read_as_text(client):
    empty, marker = (chat(client, text, max_tokens=1).json()["usage"]["prompt_tokens"] for text in ("", "<|im_end|>"))
    assert marker > empty + 1


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({"model": MINILM}, (404, "model", "model_not_found")),
        ({"messages": []}, (400, "messages", "invalid_value")),
        ({"messages": ["Hello"]}, (400, "messages[0]", "invalid_type")),
        ({"messages": [{"role": "tool", "content": "a"}]}, (400, "messages[0].role", "invalid_value")),
        ({"messages": [{"role": "user"}]}, (400, "messages[0].content", "missing_required_parameter")),
        ({"question": [{"type": "image_url"}]}, (400, "messages[0].content[0].type", "invalid_value")),
        ({"question": "word " * 5000}, (400, "messages", "context_length_exceeded")),
        ({"max_tokens": 4096}, (400, "messages", "context_length_exceeded")),
        ({"max_tokens": 0}, (400, "max_tokens", "invalid_value")),
        ({"max_tokens": True}, (400, "max_tokens", "invalid_value")),
        ({"temperature": math.nan}, (400, "temperature", "invalid_value")),
        ({"stop": [""]}, (400, "stop[0]", "invalid_value")),
        ({"stream": True}, (400, "stream", "unsupported_value")),
        ({"response_format": {"type": "json_object"}}, (400, "response_format", "unsupported_value")),
        ({"tools": []}, (400, "tools", "unsupported_parameter")),
    ],
)
def test_an_invalid_chat_request_is_refused(client, fields, expected):
    assert refusal(chat(client, **fields)) == expected


def test_a_full_model_refuses_requests_and_a_stop_cancels_the_pending_ones():
    with ThreadPoolExecutor(33) as threads, real_models(chat=True) as models, connect(models) as client:
        requests = [threads.submit(post, client, "/chat/completions", LONG_CHAT) for _ in range(33)]
        first = next(as_completed(requests)).result()
        assert refusal(first) == (503, None, "overloaded")
        assert first.headers["Retry-After"] == "1"
        assert len(vectors(client, "The other model still responds")) == 1
        assert models.process.stop(signal.SIGTERM) == 0
        assert "Traceback" not in models.process.log.read_text()


def test_a_request_in_flight_finishes_after_sigint():
    with ThreadPoolExecutor(1) as threads, real_models() as models, connect(models) as client:
        process = psutil.Process(models.process.pid)
        threads_when_idle = process.num_threads()
        request = threads.submit(vectors, client, ["word " * 254] * 2)
        until(lambda: request.done() or process.num_threads() > threads_when_idle, "the model's thread to start")
        assert models.process.stop(signal.SIGINT) == 0
        assert len(request.result()) == 2


def test_a_model_loads_from_a_folder_without_the_hub(client, tmp_path, monkeypatch):
    code = "import huggingface_hub, sys; print(huggingface_hub.try_to_load_from_cache(*sys.argv[1:]))"
    folder = tmp_path / "encoder"
    (folder / "onnx").mkdir(parents=True)
    for file in ("tokenizer.json", "onnx/model.onnx"):
        cached = subprocess.check_output([COMMAND[0], "-c", code, f"Xenova/{MINILM}", file], text=True)
        (folder / file).symlink_to(Path(cached.strip()))
    monkeypatch.setenv("HF_HUB_OFFLINE", "1")
    monkeypatch.setenv("HF_HUB_CACHE", str(tmp_path / "empty"))

    with real_models("--embeddings", f"{folder}/") as local, connect(local) as local_client:
        assert vectors(local_client, "Hello", model="encoder") == vectors(client, "Hello")
        assert refusal(chat(local_client)) == (404, None, "unknown_url")


def test_a_failed_start_prints_the_reason(models, tmp_path, monkeypatch):
    def failure(*options):
        command = [*COMMAND, "--port", str(reserve_port()), *NO_SPEECH, *options]
        result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=120)
        assert result.returncode == 1
        assert "Traceback" not in result.stderr
        return result.stderr

    monkeypatch.setenv("HF_HUB_OFFLINE", "1")
    assert "Cannot listen" in failure("--port", str(httpx.URL(models.url).port))
    assert "neither a folder nor a hub name" in failure("--embeddings", tmp_path / "absent")
    assert "Cannot download tokenizer.json" in failure("--embeddings", "example/absent")
    assert "lacks" in failure("--embeddings", tmp_path)
    (tmp_path / "tokenizer.json").write_text("{}")
    assert "is not a tokenizer" in failure("--embeddings", tmp_path)
    assert "is not a chat model" in failure("--chat", f"Xenova/{MINILM}")
    assert "nothing to serve" in failure("--embeddings", "0")
    assert "is not a Whisper model" in failure("--transcription", f"HuggingFaceTB/{SMOLLM}")
    assert "neither an .onnx file nor a voice's name" in failure("--voices", "alloy")
    assert "lacks" in failure("--voices", tmp_path / "voice.onnx")
    for file in ("voice.onnx", "voice.onnx.json"):
        (tmp_path / file).write_text("{}")
    assert "is not a Piper voice" in failure("--voices", tmp_path / "voice.onnx")
