"""Compares the results of `rcdoctor why` with the true causes; Tests/Clients/run starts it."""

import argparse
import csv
import json
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

from stage import HERE, Stage
from states import CAUSES, STATES

# The share of messages whose cause must be confirmed, or the first open one.
WANTED = 0.85

parser = argparse.ArgumentParser()
parser.add_argument("part", nargs="?", choices=["messages", "states"])
parser.add_argument("--only", default="", help="only states with this word in their name")
parser.add_argument("--short", action="store_true", help="leave out chained exceptions and warnings")
parser.add_argument("--rules", help="also read this directory of rules")
parser.add_argument("--show", action="store_true", help="print the answers that are not right")
arguments = parser.parse_args()
rules = ["--rules", arguments.rules] if arguments.rules else []


def judge(stage, text, truth):
    """Returns the rank of the true cause, and the output of why."""
    run = stage.doctor("why", "-", "--format", "json", *rules, text=text)
    answer = json.loads(run.stdout)
    candidates = answer["candidates"]
    own = next((each for each in candidates if each["cause"] == truth), None)
    if own is None or own["status"] == "ruled_out":
        verdict = "RULED OUT" if own else "MISSING"
    elif own is candidates[0]:
        verdict = "confirmed" if own["status"] == "confirmed" else "first open"
    else:
        verdict = "later"
    if verdict not in ["confirmed", "first open"]:
        print(f"    {verdict}: {(answer['symptom'] or {}).get('name')}, first {candidates[:1] and candidates[0]['cause']}: "
              f"{text.splitlines()[-1][:110]}")
        if arguments.show:
            print(text, stage.doctor("why", "-", *rules, text=text).stdout, sep="\n")
    return verdict, run.stdout


def messages():
    """Each recorded message, and what three libraries report now, with the servers in that state."""
    with open(f"{HERE}/../../fixtures/messages/exceptions.tsv") as file:
        rows = list(csv.reader(file, delimiter="\t", quoting=csv.QUOTE_NONE))[1:]
    recorded, live = Counter(), Counter()
    for name in sorted({row[2] for row in rows if arguments.only in row[2]}):
        truth, make = CAUSES[name]
        print(name, flush=True)
        with Stage() as stage, ThreadPoolExecutor(3) as pool:
            make(stage)
            libraries = ["redis-py"] if stage.app.get("plain") else ["redis-py", "glide", "phpredis"]
            errors = [error for error in pool.map(stage.error, libraries) if error]
            texts = [f"{row[4]}: {row[5]} {'' if arguments.short else row[6]}" for row in rows if row[2] == name]
            host = stage.address.rpartition(":")[0]
            texts = [text.replace("HOST:PORT", stage.address).replace("HOST", host) for text in texts]
            recorded.update(pool.map(lambda text: judge(stage, text, truth)[0], texts))
            live.update(pool.map(lambda text: judge(stage, text, truth)[0], errors))
    is_good = True
    for title, counts in [("recorded messages", recorded), ("messages of redis-py, glide and phpredis", live)]:
        first, total = counts["confirmed"] + counts["first open"], sum(counts.values())
        print(f"{title}: the cause is first for {first} of {total}; {dict(counts)}")
        is_good &= first >= WANTED * total and not counts["RULED OUT"] + counts["MISSING"]
    return is_good


def states():
    """Healthy servers and failing clients: the cause must be named first."""
    is_good = True
    for name, make in STATES.items():
        if arguments.only not in name:
            continue
        with Stage() as stage:
            for text, truth, *words in make(stage):
                if text is None:
                    output = stage.doctor("scan", "--format", "json", *rules).stdout
                    problems = json.loads(output)["problems"]
                    found = [each["rule"] for each in problems if each["severity"] == problems[0]["severity"]]
                    verdict = "first" if found[:1] == [truth] else f"found {found}"
                else:
                    verdict, output = judge(stage, text, truth)
                if not all(word in output for word in words):
                    verdict = f"without {words}"
                print(f"{name}: {'scan' if text is None else 'why'}: {truth}: {verdict}", flush=True)
                is_good &= verdict in ["first", "confirmed", "first open"]
    return is_good


results = [part() for part in [states, messages] if arguments.part in [None, part.__name__]]
sys.exit(0 if all(results) else 1)
