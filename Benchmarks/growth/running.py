"""Running servers, and the commands that read their snapshots."""

from case import REPORT_FORMATS, Bench, case
from files import write_configs
from servers import Server, wait_for


def with_unsaved_users(bench: Bench, count: int) -> Server:
    master = bench.start("repl-diskless-sync-delay 0")
    replica = bench.start(f"replicaof {master.host} {master.port}")
    wait_for(lambda: replica.info().get("master_link_status") == "up", "the replica")
    master.pipeline([("ACL", "SETUSER", bench.word(), "on", f">{bench.word()}", "~app:*", "+@read")
                     for _ in range(count)])
    return master


@case(100, REPORT_FORMATS)
def users_scan(bench: Bench, count: int) -> list[str]:
    return ["scan", with_unsaved_users(bench, count).address]


@case(100, ["", "--format json"])
def users_fix(bench: Bench, count: int) -> list[str]:
    return ["fix", with_unsaved_users(bench, count).address]


@case(100)
def users_why(bench: Bench, count: int) -> list[str]:
    return ["why", "WRONGPASS invalid username-password pair", with_unsaved_users(bench, count).address]


def with_replicas(bench: Bench, count: int, *lines: str) -> str:
    master = bench.start("repl-diskless-sync-delay 0")
    replicas = [bench.start(f"replicaof {master.host} {master.port}", *lines) for _ in range(count)]
    wait_for(lambda: all(replica.info().get("master_link_status") == "up" for replica in replicas), "the replicas")
    return master.address


@case(4)
def replicas_scan(bench: Bench, count: int) -> list[str]:
    return ["scan", with_replicas(bench, count, "maxmemory 10mb", "replica-read-only no")]


@case(4, ["", "--format json"])
def replicas_status(bench: Bench, count: int) -> list[str]:
    return ["status", with_replicas(bench, count)]


@case(4)
def replicas_get(bench: Bench, count: int) -> list[str]:
    return ["get", with_replicas(bench, count), "*"]


@case(4)
def replicas_set(bench: Bench, count: int) -> list[str]:
    return ["set", with_replicas(bench, count), "maxmemory", "1gb"]


@case(4)
def replicas_upgrade(bench: Bench, count: int) -> list[str]:
    return ["upgrade", with_replicas(bench, count), "--to", "redis-8.2"]


@case(4)
def replicas_ok_to_stop(bench: Bench, count: int) -> list[str]:
    master = with_replicas(bench, count)
    return ["ok-to-stop", master, bench.servers[-1].address]


@case(30)
def sentinel_groups(bench: Bench, count: int) -> list[str]:
    groups = [f"sentinel monitor {bench.word()} 127.0.0.1 {20_000 + number} 1" for number in range(count)]
    return ["scan", bench.start(*groups, sentinel=True).address, "--no-host"]


@case(100)
def databases_scan(bench: Bench, count: int) -> list[str]:
    server = bench.start(f"databases {count}")
    server.pipeline([each for number in range(count) for each in [("SELECT", number), ("SET", bench.word(), 1)]])
    return ["scan", server.address]


@case(20_000)
def keys_of_server(bench: Bench, count: int) -> list[str]:
    server = bench.start()
    server.pipeline([("MSET", *(f"user:{bench.word()}" for _ in range(2000))) for _ in range(count // 1000)])
    return ["keys", server.address, "--max-load", "100"]


def snapshot(bench: Bench, count: int, name: str, *lines: str) -> str:
    bench.preparations.append([*write_configs(bench, count, "cluster-enabled yes", *lines), "--save", name])
    return name


@case(30)
def snapshot_scan(bench: Bench, count: int) -> list[str]:
    return ["scan", snapshot(bench, count, "first.rcd", "maxmemroy 1gb")]


@case(30)
def snapshot_diff(bench: Bench, count: int) -> list[str]:
    return ["diff", snapshot(bench, count, "first.rcd", "maxmemroy 1gb"), snapshot(bench, count, "second.rcd")]


@case(20_000, ["", "--format json", "--format csv"])
def query_rows(bench: Bench, count: int) -> list[str]:
    rows = f"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT {count})"
    return ["query", snapshot(bench, 3, "first.rcd"), f"{rows} SELECT i, '{bench.word()}' || i AS name FROM n"]
