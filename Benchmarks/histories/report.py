"""The line of a history, the summary, and the listing of datasets."""

import re
from collections import Counter
from datetime import datetime

import events

CHANGES = ("choice changed", "second fix changed", "second status")
HARMS = ("lost", "resurrected", "altered", "access widened", "locked out", "not served", "two masters",
         "false success", *CHANGES)
MISTAKES = ("wrong verdict", "false cause", "error when healed", "false from logs", "false from capture")
REMARKS = ("saved only", "stranded", "deletion already lost", "excused", "excused, lost early", "not repeated",
           "destroyed by the faults")


def says_what_to_decide(output):
    patterns = [r"^ *manual steps\n +\S", r"^rcdoctor: .+ Nothing was changed",
                r" not done\n +(?!\S+ rejected (CLUSTER|CLIENT PAUSE:) )\S"]  # An error reply is not a refusal.
    return any(re.search(pattern, output, re.MULTILINE) for pattern in patterns)


def entry(name, value, days):
    """A value stands for the step that wrote it."""
    return name if name.endswith("()") else f"{name}={value.partition(':')[0]}" + f"/{days}d" * (days > 0)


def state(state, saved):
    text = f"{', '.join(state.faults) or 'healthy'}; clients can read {len(state.readable)} keys\n"
    for copy in state.copies + saved:
        text += f"\n{copy.name}: {len(copy.keys)} keys\n"
        text += "".join(f"    {name}: {value}\n" for name, value in copy.info.items())
        text += f"    keys: {' '.join(entry(name, *copy.keys[name]) for name in sorted(copy.keys))}\n"
    return text


def writes(acknowledged, verdicts):
    text = ""
    for write in acknowledged:
        moment = datetime.fromtimestamp(write.time).time().isoformat("milliseconds")
        fate = ", ".join(name for name, found in verdicts.items() if write in found) or "kept"
        text += f"{moment} {write.host} {write.key}={write.number} {fate}\n"
    return text


def failed(result):
    return any(result["verdicts"].get(name) for name in HARMS + MISTAKES)


def needed_repair(result):
    return bool(result["before"]) and result.get("healthy without fix") is not True


def line(history, result):
    head = f"{history.seed:4} {history.server:12} {history.topology:11} {history.persistence:4} "
    head += " ".join(map(events.describe, history.events))
    if "error" in result:
        return f"{head} | ERROR {result['error']}"
    if "status" not in result:
        mistakes = [f"\n       {name.upper()}: {each}" for name, found in result["verdicts"].items() for each in found]
        return head + ("".join(mistakes) or " | ok")
    verdict = [f"{name.upper() if name in HARMS else name} {len(found)}"
               for name, found in result["verdicts"].items() if found]
    verdict += ["the control started from another state"] * result.get("control differs", False)
    verdict += [f"not healthy ({'; '.join(result['after'])})" if result["after"] else "healthy"]
    verdict += ["says what to decide" if result["says"] else "no advice"] * bool(result["after"])
    verdict += ["needed no repair"] * (not needed_repair(result))
    return f"{head} | exit {result['status']} | {'' if failed(result) else 'ok, '}{', '.join(verdict)}"


def row(name, seeds):
    return f"{name:28}{len(seeds):4}" + (f"   seeds {','.join(map(str, seeds))}" if seeds else "")


def diagnosis_summary(results):
    judged = {seed: result for seed, result in sorted(results.items()) if "error" not in result}
    rows = [f"{'histories':28}{len(judged):4}", row("not judged (errors)", sorted(set(results) - set(judged)))]
    rows += [row(name, [seed for seed in judged if judged[seed]["verdicts"].get(name)]) for name in MISTAKES]
    return "\n".join(rows + [row("did not heal", [seed for seed in judged if judged[seed]["after"]])])


def summary(results):
    judged = {seed: result for seed, result in sorted(results.items()) if "error" not in result}
    needed = [seed for seed, result in judged.items() if needed_repair(result)]
    rest = [seed for seed in needed if judged[seed]["after"]]

    rows = [f"{'histories':28}{len(judged):4}", row("not judged (errors)", sorted(set(results) - set(judged)))]
    for name in HARMS + REMARKS:
        rows.append(row(name, [seed for seed, result in judged.items() if result["verdicts"].get(name)]))
    healthy = len(needed) - len(rest)
    rows += [row("fix timed out", [seed for seed, result in judged.items() if result["status"] == "timeout"]),
             row("needed none, not healthy", [seed for seed in judged if judged[seed]["after"] and seed not in needed]),
             f"{'needed a repair':28}{len(needed):4}",
             f"{'  ended healthy':28}{healthy:4}   {100 * healthy // max(len(needed), 1)}%",
             f"{'  says what to decide':28}{sum(judged[seed]['says'] for seed in rest):4}",
             row("  no advice", [seed for seed in rest if not judged[seed]["says"]])]
    reasons = Counter(reason for result in judged.values() for reason in result["after"])
    return "\n".join(rows + [f"not healthy: {reason} ({count})" for reason, count in reasons.most_common()])
