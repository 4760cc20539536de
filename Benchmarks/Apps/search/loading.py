"""Bulk-loads transcripts, after comparing the loader's rows with those of chats that the server has analysed."""

import json
import random
import subprocess
import time
from datetime import UTC, datetime

from figures import progress
from search.corpus import COMMON_WORDS, PHRASES, SPEAKERS, Lines, sentence, transcript_row, transcripts
from support.centre import Centre
from support.feed import database_url, postgres_client
from support.stack import Stack
from support.waiting import until_equal

INDEX = "quality_transcripts_by_term"
# The seconds between the starts of two interactions.
SPACING = 30


def sql(stack: Stack, statement: str) -> str:
    return postgres_client(stack, "psql", "-Atc", statement).strip()


def analyse_chat(centre: Centre, lines: Lines, agent: str) -> None:
    chat = centre.chat(sentence(lines[0]), agent)
    chat.reply(sentence(lines[1]))
    chat.agent.api.post(f"{chat.path}/end")
    analysed = f"SELECT count(*) FROM quality_interactions WHERE conversation = '{chat.id}' AND analysed > 0"
    until_equal(lambda: sql(centre.stack, analysed), "1")


def verify_loader(stack: Stack, rng: random.Random) -> None:
    """Fails unless the server stores the loader's rows for a chat with every English word, and for a generated one."""
    half = len(COMMON_WORDS) // 2
    samples = [[COMMON_WORDS[:half], COMMON_WORDS[half:]], next(transcripts(1, rng))]
    with Centre(stack, stack.url) as centre:
        for number, lines in enumerate(samples):
            analyse_chat(centre, lines, f"Agent {number}")
    rows = json.loads(sql(stack, "SELECT json_agg(own ORDER BY interaction) FROM quality_transcripts own"))
    for stored, lines in zip(rows, samples, strict=True):
        said = stored["transcript"]["lines"]
        made = transcript_row(stored["interaction"], lines, said[-1]["agent"], [line["time"] for line in said])
        if stored != made:
            raise RuntimeError(f"The server stores\n{stored}\nbut the loader makes\n{made}")


def load(stack: Stack, size: int, rng: random.Random) -> dict[str, list[int]]:
    """Replaces the analysed chats by `size` like them. Returns the ids that each phrase must find, oldest first."""
    progress(f"Loading {size:,} transcripts")
    began = time.monotonic()
    first = int(time.time()) - SPACING * (size + 1)
    agent = sql(stack, "SELECT max(agent) FROM quality_interactions")
    copied = sql(
        stack,
        "SELECT string_agg(attname, ', ') FROM pg_attribute WHERE attrelid = 'quality_interactions'::regclass "
        "AND attnum > 0 AND attname NOT IN ('id', 'conversation', 'began', 'updated', 'ended')",
    )
    index = sql(stack, f"SELECT pg_get_indexdef('{INDEX}'::regclass)")
    start = f"""
        SET client_min_messages = warning;
        BEGIN;
        CREATE TEMP TABLE model AS SELECT * FROM quality_interactions WHERE agent = '{agent}';
        TRUNCATE quality_interactions RESTART IDENTITY CASCADE;
        INSERT INTO quality_interactions (conversation, began, updated, ended, {copied})
        SELECT 'chat-' || n, time, time, time + interval '{SPACING} s', {copied}
        FROM model, generate_series(1, {size}) AS n, to_timestamp({first} + {SPACING} * n) AS time ORDER BY n;
        DROP INDEX {INDEX};
        COPY quality_transcripts FROM STDIN (FREEZE);
"""
    matches: dict[str, list[int]] = {phrase.name: [] for phrase in PHRASES}
    exact = [(f" {phrase.text} ", matches[phrase.name]) for phrase in PHRASES if phrase.match == "exact"]
    similar = [(phrase.roots, matches[phrase.name]) for phrase in PHRASES if phrase.match == "similar"]
    command = ["psql", "-d", database_url(stack), "--quiet", "--set=ON_ERROR_STOP=1"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, text=True) as psql:
        assert psql.stdin
        psql.stdin.write(start)
        for number, lines in enumerate(transcripts(size, rng), 1):
            moment = f"{datetime.fromtimestamp(first + SPACING * number, UTC):%Y-%m-%dT%H:%M:%S}.000Z"
            row = transcript_row(number, lines, agent, [moment] * len(SPEAKERS))
            text = f"{row['customer_words']}|{row['agent_words']}"
            for ids in [ids for phrase, ids in exact if phrase in text]:
                ids.append(number)
            for ids in [ids for roots, ids in similar if roots.issubset(row["terms"])]:
                ids.append(number)
            row["transcript"] = json.dumps(row["transcript"], separators=(",", ":"))
            row["terms"] = '{"' + '","'.join(row["terms"]) + '"}'
            psql.stdin.write("\t".join(map(str, row.values())) + "\n")
        psql.stdin.write(f"\\.\nSET maintenance_work_mem = '256MB'; {index}; COMMIT;\n")
        psql.stdin.write("VACUUM ANALYZE quality_interactions, quality_transcripts; CHECKPOINT;\n")
    if psql.returncode:
        raise RuntimeError("The bulk load has failed")
    progress(f"Loaded and indexed in {time.monotonic() - began:.0f} s")
    return matches
