"""States in which clients fail, each with the candidate of `rcdoctor why` that is its true cause."""

import shutil
import socket
import time

import redis
from stage import PORTS, wait

# By the true cause in fixtures/messages/exceptions.tsv: the candidate, and what brings the state about.
CAUSES = {}
# By name: a function that brings the state about, and yields each message with what must be named first.
STATES = {}


def cause(name, candidate, /, **arguments):
    def register(make):
        CAUSES[name] = (candidate, lambda stage: make(stage, **arguments))
        return make

    return register


def state(make):
    STATES[make.__name__.replace("_", " ")] = make
    return make


@cause("wrong password", "wrong-password", server="right-one", app="wrong-one")
@cause("no password", "no-password", server="right-one", app=None)
@cause("password sent, none set", "password-not-set", server=None, app="needless")
def passwords(s, server, app):
    s.password = server
    s.cluster()
    s.app["password"] = app


@cause("ACL: no CLUSTER SLOTS", "permission-missing", rules="+@all -cluster|slots")
@cause("ACL: only +@read +@write +cluster|slots", "permission-missing", rules="+@read +@write +cluster|slots")
def permissions(s, rules):
    s.cluster(f"user app on >app-secret ~* {rules}")
    s.app.update(user="app", password="app-secret")


@cause("TLS client, plain port", "tls-to-plain")
def plain_port(s):
    s.cluster()
    s.app.update(s.certificate(), tls=True)
    s.options = []


@cause("plain client, TLS port", "plain-to-tls")
def tls_port(s):
    s.cluster("tls-auth-clients no", tls=s.certificate())


@cause("no client certificate", "client-certificate")
def no_certificate(s):
    files = s.certificate()
    s.cluster(tls=files)
    s.app.update(tls=True, ca=files["ca"])


@cause("certificate lacks the announced IP", "certificate-name")
def name_only(s):
    files = s.certificate("DNS:localhost")
    nodes = s.cluster(tls=files)
    s.app.update(files, tls=True)
    s.aim("localhost", nodes[0].port)
    s.address = nodes[1].name


@cause("seed port closed", "seed-down")
def closed_seed(s):
    s.aim("127.0.0.1", next(PORTS))


@cause("server not in cluster mode", "not-a-cluster")
def plain_servers(s):
    master = s.node()
    replica = s.node(f"replicaof 127.0.0.1 {master.port}")
    wait("the replica to sync", lambda: "master_link_status:up" in replica("INFO"))
    s.aim(master.host, master.port)


@cause("maxclients", "max-clients")
def full(s):
    seed = s.cluster("maxclients 20")[0]
    s.held += [socket.create_connection((seed.host, seed.port)) for _ in range(20)]


@cause("uncovered slot", "slots-uncovered", coverage="yes")
@cause("uncovered slot, require-full-coverage no", "slots-uncovered", coverage="no")
def uncovered(s, coverage):
    for node in reversed(s.cluster(f"cluster-require-full-coverage {coverage}")):
        node("CLUSTER", "DELSLOTS", 15495)


@cause("announced host name does not resolve", "announced-name", name="node.invalid")
@cause("endpoint type hostname, none set", "no-address", name="")
def host_names(s, name):
    nodes = s.cluster("cluster-preferred-endpoint-type hostname", f'cluster-announce-hostname "{name}"')
    s.address = f"{name or '?'}:{nodes[1].port}"


@cause("announced port closed", "announced-address", silent=False)
@cause("announced address unreachable (NAT, dropped)", "announced-address", silent=True)
def announced(s, silent):
    nodes = s.cluster()
    for node in nodes:
        port = s.silent_port() if silent else next(PORTS)
        node("CONFIG", "SET", "cluster-announce-bus-port", node.port + 10000, "cluster-announce-port", port)
        wait("the seed to learn the port", lambda: f":{port}@" in nodes[0]("CLUSTER", "NODES"))
        s.address = f"127.0.0.1:{port}"


@cause("dead master, before FAIL", "master-down", failed=False)
@cause("dead master, after FAIL", "master-down", failed=True)
def dead_master(s, failed):
    nodes = s.cluster(timeout=3000 if failed else 900_000)
    nodes[2].kill()
    s.address = nodes[2].name
    wait("the flag fail", lambda: not failed or "master,fail " in nodes[0]("CLUSTER", "NODES"))


@cause("HAProxy send-proxy", "proxy-protocol", option="send-proxy")
@cause("HAProxy send-proxy-v2", "proxy-protocol", option="send-proxy-v2")
def proxy(s, option):
    seed, port = s.cluster()[0], next(PORTS)
    with open(f"{s.folder}/haproxy.cfg", "w") as file:
        file.write(f"global\n maxconn 100\nlisten in\n bind 127.0.0.1:{port}\n server one {seed.name} {option}\n")
    s.spawn("haproxy", "-f", f"{s.folder}/haproxy.cfg")
    wait("HAProxy", lambda: socket.create_connection(("127.0.0.1", port)))
    s.aim("127.0.0.1", port)


@cause("cluster of one node, empty address in CLUSTER SLOTS", "no-address")
def one_node(s):
    node = s.node("cluster-enabled yes")
    node("CLUSTER", "ADDSLOTS", *range(16384))
    wait("the cluster to be up", lambda: "cluster_state:ok" in node("CLUSTER", "INFO"))
    s.aim(node.host, node.port)


@cause("no cluster support in the library", "redirect-not-followed")
def plain_client(s):
    s.address = s.cluster()[1].name
    s.app["plain"] = True


@cause("nodes have IPv6 addresses", "ipv6-address")
def ipv6(s):
    s.cluster(host="::1")


def first_error(work):
    """Repeats the work until the library raises an error, and returns that as it would be logged."""
    deadline = time.monotonic() + 60
    while time.monotonic() < deadline:
        try:
            work()
            time.sleep(0.01)
        except (redis.RedisError, redis.exceptions.RedisClusterException) as error:
            return f"{type(error).__module__}.{type(error).__name__}: {error}"
    raise TimeoutError("the library did not fail")


@state
def cluster_client_and_plain_servers(s):
    plain_servers(s)
    yield s.error("redis-py"), "not-a-cluster"


@state
def one_node_without_an_address(s):
    one_node(s)
    yield s.error("phpredis"), "no-address"
    yield None, "network/own-address-unknown"


@state
def master_pauses(s):
    nodes = s.cluster()
    client = redis.RedisCluster(host="127.0.0.1", port=nodes[0].port, socket_timeout=0.15,
                                retry=redis.retry.Retry(redis.backoff.NoBackoff(), 0))
    s.pause([nodes[2]], 0.3, every=2)
    yield first_error(lambda: client.set("a", 1)), "node-pauses"


@state
def master_back_before_the_timeout(s):
    nodes = s.cluster(replicas=1, timeout=5000)
    wait("the cluster to be older than the restart", lambda: nodes[5]("CLUSTER", "LINKS") and time.sleep(2) is None)
    nodes[2].kill()
    time.sleep(3.5)
    nodes[2].start()
    wait("the replica to sync", lambda: "master_link_status:up" in nodes[5]("INFO"))
    wait("the master to serve", lambda: "cluster_state:ok" in nodes[2]("CLUSTER", "INFO"))
    yield "no failover", "back-before-timeout"


@state
def node_timeout_below_the_pauses(s):
    nodes = s.cluster(timeout=500)
    s.pause(nodes, 1.1, every=2)
    yield "CLUSTERDOWN " + first_error(lambda: nodes[0]("SET", "b", 1)), "node-timeout-short"


@state
def readonly_on_another_connection(s):
    nodes = s.cluster(replicas=1, tls=s.certificate())
    nodes[3]("READONLY")
    yield first_error(lambda: nodes[3]("GET", "b")), "readonly-per-connection"


@state
def subscriber_at_one_master(s):
    subscriber = s.cluster("notify-keyspace-events Ex")[0].connect()
    subscriber.send_command("PSUBSCRIBE", "__keyevent@0__:*")
    subscriber.read_response()
    yield "missing messages", "events-are-local"
    yield "expired events arrive only for some keys", "events-are-local"


@state
def master_wiped_and_moved(s):
    nodes = s.cluster(timeout=2000)
    nodes[2].kill()
    shutil.rmtree(nodes[2].folder)
    wait("the flag fail", lambda: "master,fail " in nodes[0]("CLUSTER", "NODES"))
    s.options = [s.node("cluster-enabled yes").name]
    yield None, "topology/shard-down", "started as an empty node"


@state
def user_with_read_write_and_slots(s):
    permissions(s, "+@read +@write +cluster|slots")
    for library, command in [("redis-py", "+command"), ("glide", "+ping")]:
        yield s.error(library), "permission-missing", command
    for library, command in [("redis-py", "+command"), ("glide", "+ping"), ("redis-rb", "+cluster|nodes")]:
        s.options = ["--as-user", "app", "--library", library]
        yield None, "clients/user-cannot-start", command
