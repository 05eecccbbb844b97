"""What a case of the growth benchmark is, and how it is declared."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from random import Random

from servers import Server

REPORT_FORMATS = ["", "-v", *(f"--format {name}" for name in "json jsonl html markdown sarif junit prometheus".split())]


@dataclass
class Bench:
    """The empty directory, the random numbers and the servers of one size of one case."""

    folder: Path
    random: Random
    server_program: str
    servers: list[Server] = field(default_factory=list)
    # Arguments of rcdoctor that run first, and are not timed.
    preparations: list[list[str]] = field(default_factory=list)

    def write(self, name: str, content: str | bytes) -> str:
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
        return name

    def word(self) -> str:
        return "".join(self.random.choices("ghijklmnopqrstuvwxyz", k=8))

    def node_id(self) -> str:
        return f"{self.random.getrandbits(160):040x}"

    def start(self, *lines: str, sentinel: bool = False) -> Server:
        server = Server(self.server_program, self.folder, "127.0.0.1", 7000 + len(self.servers), sentinel, None)
        server.configure(list(lines))
        server.start()
        self.servers.append(server)
        return server


# Makes an input of the given size, and returns the arguments of rcdoctor.
Generator = Callable[[Bench, int], list[str]]


@dataclass(frozen=True)
class Case:
    name: str
    size: int
    generate: Generator
    # Each is appended to the arguments, for one row of the table.
    variants: Sequence[str]


CASES: list[Case] = []


def case(size: int, variants: Sequence[str] = ("",)) -> Callable[[Generator], Generator]:
    """Declares a case, which runs at `size` and at ten times that."""

    def declare(generate: Generator) -> Generator:
        CASES.append(Case(generate.__name__.replace("_", "-"), size, generate, variants))
        return generate

    return declare


def address(number: int, network: int = 1) -> str:
    return f"10.{network}.{number // 250}.{1 + number % 250}"
