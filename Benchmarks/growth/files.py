"""Config files, deployments, logs, pasted text and RDB files."""

import tarfile
from datetime import datetime, timedelta

from case import REPORT_FORMATS, Bench, address, case


def config(bench: Bench, number: int, *lines: str) -> str:
    return "\n".join([f"bind {address(number)}", "port 6379", f"dir /var/lib/{bench.word()}", "appendonly yes",
                      "requirepass 0123456789abcdef0123", "masterauth 0123456789abcdef0123", *lines, ""])


def write_configs(bench: Bench, count: int, *lines: str) -> list[str]:
    for number in range(count):
        bench.write(f"conf/{number}/redis.conf", config(bench, number, *lines))
    return ["scan", "conf", "--no-host"]


@case(30)
def configs_healthy(bench: Bench, count: int) -> list[str]:
    return write_configs(bench, count)


@case(30, REPORT_FORMATS)
def configs_with_typos(bench: Bench, count: int) -> list[str]:
    return write_configs(bench, count, "maxmemroy 1gb", "appendfsync sometimes")


@case(30)
def configs_of_cluster(bench: Bench, count: int) -> list[str]:
    return write_configs(bench, count, "cluster-enabled yes")


@case(30)
def configs_of_replicas(bench: Bench, count: int) -> list[str]:
    bench.write("conf/master/redis.conf", config(bench, count, "requirepass another-password-0123"))
    return write_configs(bench, count, f"replicaof {address(count)} 6379")


@case(30)
def configs_of_pairs(bench: Bench, count: int) -> list[str]:
    for number in range(count // 2):
        bench.write(f"conf/replica-{number}/redis.conf",
                    config(bench, count + number, f"replicaof {address(number)} 6379", "masterauth wrong"))
    return write_configs(bench, count // 2)


@case(30)
def configs_fix(bench: Bench, count: int) -> list[str]:
    return ["fix", *write_configs(bench, count, "maxmemroy 1gb")[1:]]


@case(30)
def configs_in_archive(bench: Bench, count: int) -> list[str]:
    write_configs(bench, count, "cluster-enabled yes")
    with tarfile.open(bench.folder / "conf.tar.gz", "w:gz") as archive:
        archive.add(bench.folder / "conf", "conf")
    return ["scan", "conf.tar.gz", "--no-host"]


@case(300)
def config_lines_unknown(bench: Bench, count: int) -> list[str]:
    lines = [f"{bench.word()} yes" for _ in range(count)]
    return ["scan", "--conf", bench.write("redis.conf", config(bench, 1, *lines)), "--no-host"]


@case(300)
def config_users(bench: Bench, count: int) -> list[str]:
    users = [f"user {bench.word()} on >{bench.word()} ~{bench.word()}:* +@read" for _ in range(count)]
    return write_configs(bench, 3, "cluster-enabled yes", *users)


@case(300)
def acl_file_users(bench: Bench, count: int) -> list[str]:
    bench.write("conf/0/users.acl", "".join(f"user {bench.word()} on nopass ~* +@all\n" for _ in range(count)))
    return write_configs(bench, 1, f"aclfile {bench.folder}/conf/0/users.acl")


@case(20)
def sentinel_files(bench: Bench, count: int) -> list[str]:
    groups = [f"sentinel monitor {bench.word()} {address(number)} 6379 2\n" for number in range(count)]
    for number in range(3):
        bench.write(f"conf/{number}/sentinel.conf", f"port 26379\nbind {address(number, 2)}\n" + "".join(groups))
    return ["scan", "conf", "--no-host"]


def cluster_nodes(bench: Bench, count: int) -> str:
    lines = []
    for number in range(count):
        flags = "myself,master" if number == 0 else bench.random.choice(["master"] * 9 + ["master,fail"])
        slots = f"{number * 16384 // count}-{(number + 1) * 16384 // count - 1}"
        lines.append(f"{bench.node_id()} {address(number)}:6379@16379 {flags} - 0 0 {number + 1} connected {slots}\n")
    return "".join(lines)


@case(100)
def nodes_conf(bench: Bench, count: int) -> list[str]:
    text = cluster_nodes(bench, count) + f"vars currentEpoch {count} lastVoteEpoch 0\n"
    return ["scan", bench.write("nodes.conf", text), "--no-host"]


@case(100)
def pasted_cluster_nodes(bench: Bench, count: int) -> list[str]:
    return ["scan", bench.write("paste.txt", "$ redis-cli cluster nodes\n" + cluster_nodes(bench, count))]


@case(30)
def pasted_info(bench: Bench, count: int) -> list[str]:
    statistics = "".join(f"cmdstat_{bench.word()}:calls=5,usec=9,usec_per_call=1.80\n" for _ in range(200))
    replies = [f"$ redis-cli -h {address(number)} info everything\n# Server\nredis_version:7.2.4\n"
               f"redis_mode:standalone\nrun_id:{bench.node_id()}\ntcp_port:6379\nuptime_in_seconds:9000\n\n"
               f"# Persistence\nloading:0\nrdb_last_bgsave_status:err\n\n# Replication\nrole:master\n"
               f"connected_slaves:0\nmaster_replid:{bench.node_id()}\n\n# Commandstats\n{statistics}"
               for number in range(count)]
    return ["scan", bench.write("paste.txt", "".join(replies))]


@case(1000)
def pasted_client_list(bench: Bench, count: int) -> list[str]:
    lines = [f"id={number} addr={address(number)}:50000 laddr=10.0.0.1:6379 fd={number} name={bench.word()} age=900 "
             f"idle=800 flags=N db=0 sub=0 psub=0 multi=-1 qbuf=0 obl=0 oll=0 omem=0 cmd=get user=default\n"
             for number in range(count)]
    return ["scan", bench.write("paste.txt", "$ redis-cli client list\n" + "".join(lines))]


def log(bench: Bench, count: int) -> str:
    messages = ["* Background saving started by pid 77", "* Background saving terminated with success",
                "# Connection with replica 10.0.0.9:6379 lost.", "* Replica 10.0.0.9:6379 asks for synchronization",
                "# Background saving error", "# Cluster state changed: fail", "* Cluster state changed: ok"]
    times = (datetime(2026, 5, 1) + timedelta(seconds=7 * number) for number in range(count))
    return "".join(f"9:M {time:%d %b %Y %H:%M:%S}.000 {bench.random.choice(messages)}\n" for time in times)


@case(20_000)
def log_lines(bench: Bench, count: int) -> list[str]:
    return ["scan", bench.write("redis.log", log(bench, count))]


@case(15)
def log_files(bench: Bench, count: int) -> list[str]:
    for number in range(count):
        bench.write(f"logs/redis-{number}.log", log(bench, 100))
    return ["scan", "logs"]


@case(20)
def compose_servers(bench: Bench, count: int) -> list[str]:
    services = [f"  {bench.word()}:\n    image: redis:7.2\n    command: redis-server --cluster-enabled yes\n"
                for _ in range(count)]
    return ["scan", bench.write("compose.yaml", "services:\n" + "".join(services))]


@case(200)
def compose_applications(bench: Bench, count: int) -> list[str]:
    services = [f"  {bench.word()}:\n    image: example/app\n    environment: [REDIS_URL=redis://cache:6379]\n"
                for _ in range(count)]
    return ["scan", bench.write("compose.yaml", "services:\n  cache:\n    image: redis:7.2\n" + "".join(services))]


def workload(name: str, kind: str, container: str, replicas: int = 1) -> str:
    return (f"---\napiVersion: apps/v1\nkind: {kind}\nmetadata: {{name: {name}}}\nspec:\n  replicas: {replicas}\n"
            f"  serviceName: {name}\n  template:\n    metadata: {{labels: {{app: {name}}}}}\n    spec:\n"
            f"      containers: [{{name: a, {container}, envFrom: [{{configMapRef: {{name: {name}}}}}]}}]\n"
            f"---\napiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\ndata: {{A: b}}\n"
            f"---\napiVersion: v1\nkind: Service\nmetadata: {{name: {name}}}\nspec: {{selector: {{app: {name}}}}}\n")


CLUSTER_NODE = "image: 'redis:7.2', command: [redis-server, --cluster-enabled, 'yes']"


@case(200)
def manifest_applications(bench: Bench, count: int) -> list[str]:
    applications = [workload(bench.word(), "Deployment", "image: example/app") for _ in range(count)]
    return ["scan", bench.write("all.yaml", workload("cache", "StatefulSet", CLUSTER_NODE, 3) + "".join(applications))]


@case(20)
def manifest_servers(bench: Bench, count: int) -> list[str]:
    servers = [workload(bench.word(), "StatefulSet", "image: 'redis:7.2'") for _ in range(count)]
    return ["scan", bench.write("all.yaml", "".join(servers))]


@case(30)
def manifest_replicas(bench: Bench, count: int) -> list[str]:
    return ["scan", bench.write("all.yaml", workload("cache", "StatefulSet", CLUSTER_NODE, count))]


def dump(bench: Bench, names: list[str]) -> list[str]:
    keys = b"".join(b"\x00" + bytes([len(name)]) + name.encode() + b"\x08whatever" for name in names)
    return ["keys", bench.write("dump.rdb", b"REDIS0009\xfe\x00" + keys + b"\xff" + bytes(8))]


@case(100_000, ["", "--format json", "--format csv", "--format html"])
def dump_keys(bench: Bench, count: int) -> list[str]:
    return dump(bench, [f"user:{bench.random.getrandbits(40)}:cart" for _ in range(count)])


@case(100_000)
def dump_prefixes(bench: Bench, count: int) -> list[str]:
    return dump(bench, [f"{{{bench.word()}}}:item" for _ in range(count)])
