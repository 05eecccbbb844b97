"""Packet captures."""

import socket
import struct
from collections.abc import Iterable, Sequence

from case import REPORT_FORMATS, Bench, address, case
from servers import encode

SYN, FIN, RST, ACK = 2, 1, 4, 16
# The sender (0 for the client), the flags and the data.
Segment = tuple[int, int, bytes]
# The client, the server and their segments.
Connection = tuple[str, str, Sequence[Segment]]


def exchanges(pairs: Iterable[tuple[Sequence[str], str]]) -> list[Segment]:
    data = [part for request, reply in pairs for part in [(0, ACK, encode(request)), (1, ACK, reply.encode())]]
    return [(0, SYN, b""), (1, SYN | ACK, b""), (0, ACK, b""), *data, (0, FIN | ACK, b""), (1, FIN | ACK, b"")]


def capture(bench: Bench, connections: Iterable[Connection]) -> list[str]:
    records = [struct.pack("<IHHiIII", 0xA1B2C3D4, 2, 4, 0, 0, 65535, 101)]
    for number, (client, server, segments) in enumerate(connections):
        ends = [(socket.inet_aton(client), 10_000 + number % 50_000), (socket.inet_aton(server), 6379)]
        sequence = [bench.random.getrandbits(30), bench.random.getrandbits(30)]
        for side, flags, data in segments:
            (source, source_port), (target, target_port) = ends[side], ends[1 - side]
            ip = struct.pack(">BBHHHBBH4s4s", 0x45, 0, 40 + len(data), 0, 0x4000, 64, 6, 0, source, target)
            acknowledged = sequence[1 - side] if flags & ACK else 0
            tcp = struct.pack(">HHIIBBHHH", source_port, target_port, sequence[side], acknowledged, 0x50, flags,
                              65535, 0, 0)
            sequence[side] += len(data) + bool(flags & (SYN | FIN))
            seconds, microseconds = divmod(30 * len(records), 10**6)
            size = 40 + len(data)
            records.append(struct.pack("<IIII", 1_798_000_000 + seconds, microseconds, size, size) + ip + tcp + data)
    return ["pcap", bench.write("traffic.pcap", b"".join(records))]


def get(bench: Bench, reply: str = "$1\r\nv\r\n") -> list[Segment]:
    return exchanges([(["GET", bench.word()], reply)])


@case(20_000, ["", "--format html", "--requests", "--requests --format json"])
def capture_requests(bench: Bench, count: int) -> list[str]:
    requests = ((["GET", f"user:{bench.word()}"], "$1\r\nv\r\n") for _ in range(count))
    return capture(bench, [("10.2.0.1", "10.0.0.1", exchanges(requests))])


@case(2000)
def capture_connections(bench: Bench, count: int) -> list[str]:
    return capture(bench, (("10.2.0.1", "10.0.0.1", get(bench)) for _ in range(count)))


@case(1000, REPORT_FORMATS)
def capture_redirections(bench: Bench, count: int) -> list[str]:
    replies = (f"-MOVED {bench.random.randrange(16384)} 10.0.0.2:6379\r\n" for _ in range(count))
    return capture(bench, (("10.2.0.1", "10.0.0.1", get(bench, reply)) for reply in replies))


@case(100)
def capture_servers(bench: Bench, count: int) -> list[str]:
    return capture(bench, (("10.2.0.1", address(number), get(bench)) for number in range(count)))


@case(100)
def capture_failing_servers(bench: Bench, count: int) -> list[str]:
    errors = ["-CLUSTERDOWN The cluster is down\r\n", "-READONLY You can't write against a read only replica.\r\n",
              "-OOM command not allowed when used memory > 'maxmemory'.\r\n", "-LOADING Redis is loading\r\n"]
    return capture(bench, (("10.2.0.1", address(number // 4), get(bench, errors[number % 4]))
                           for number in range(4 * count)))


@case(500)
def capture_clients(bench: Bench, count: int) -> list[str]:
    return capture(bench, ((address(number, 2), "10.0.0.1", get(bench)) for number in range(count)))


@case(500, ["", "--format json"])
def capture_refused_logins(bench: Bench, count: int) -> list[str]:
    refusal = "-WRONGPASS invalid username-password pair or user is disabled.\r\n"
    logins = (exchanges([(["AUTH", bench.word(), bench.word()], refusal), (["GET", "a"], "-NOAUTH Required.\r\n")])
              for _ in range(count))
    return capture(bench, ((address(number, 2), "10.0.0.1", login) for number, login in enumerate(logins)))


@case(100)
def capture_refused_connections(bench: Bench, count: int) -> list[str]:
    refusal = [(0, SYN, b""), (1, RST | ACK, b"")]
    return capture(bench, ((address(number % 7, 2), address(number // 5), refusal) for number in range(5 * count)))


ERRORS = ["MOVED 7 10.0.0.2:6379", "ASK 7 10.0.0.2:6379", "NOAUTH Authentication required.", "NOSCRIPT No script",
          "CROSSSLOT Keys in request don't hash to the same slot", "TRYAGAIN Multiple keys request", "MISCONF Errors",
          "NOPERM this user has no permissions to run the 'get' command", "ERR unknown command 'x'", "BUSY Busy",
          "WRONGTYPE Operation against a key", "ERR max number of clients reached", "MASTERDOWN Link is down"]
COMMANDS = [["GET", "a"], ["SET", "a", "1"], ["KEYS", "*"], ["FLUSHALL"], ["CLUSTER", "SLOTS"], ["PUBLISH", "a", "1"],
            ["CONFIG", "SET", "save", ""], ["EVALSHA", "a", "0"], ["READONLY"], ["PING"], ["BLPOP", "a", "1"]]


def troubled(bench: Bench) -> list[Segment]:
    """A connection with a few commands, of which half fail; it may lack its start or its end, or be reset."""
    replies = [f"-{bench.random.choice(ERRORS)}\r\n", "+OK\r\n"]
    segments = exchanges((bench.random.choice(COMMANDS), bench.random.choice(replies)) for _ in range(3))
    return bench.random.choice([segments, segments[3:], segments[:-3], segments[:-3] + [(1, RST | ACK, b"")]])


@case(1000)
def capture_trouble_of_one_client(bench: Bench, count: int) -> list[str]:
    return capture(bench, (("10.2.0.1", address(number % 3), troubled(bench)) for number in range(count)))


@case(300)
def capture_trouble_of_many_clients(bench: Bench, count: int) -> list[str]:
    return capture(bench, ((address(number // 3, 2), address(number % 3), troubled(bench)) for number in range(count)))
