"""A deployment on separate hosts, which all use the same ports and the same paths."""

import shlex
import subprocess
from pathlib import Path

from deployments import Deployment
from servers import NEW_PASSWORD, PASSWORD, Server

NETWORK = "10.77.0"
NODE_PORT = 9001
SENTINEL_PORT = 9101

# Replaces ssh, so that the printed commands run unchanged without an sshd.
SSH = """#!/bin/sh
while [ $# -gt 0 ]; do
    word=$1
    shift
    case $word in
{cases}
    esac
done
echo 'ssh: No route to host' >&2
exit 255
"""


def ip(*commands, prefix=()):
    subprocess.run([*prefix, "ip", "-batch", "-"], input="\n".join(commands) + "\n", text=True, check=True)


class Host:
    """Has its own network, processes and name. The host sees the directory `disk` at `mount_point`."""

    def __init__(self, root, number):
        name = f"host{number}"
        self.address = f"{NETWORK}.{number}"
        self.disk = root / "disks" / name
        self.mount_point = root / "srv"
        self.disk.mkdir(parents=True)
        self.mount_point.mkdir(exist_ok=True)
        # The shell stays as the first process, and reaps the daemons.
        boot = 'hostname "$0" && mount --bind "$1" "$2" && echo ready && sleep infinity; exit'
        self.process = subprocess.Popen(["unshare", "--net", "--uts", "--pid", "--mount-proc", "--kill-child",
                                         "sh", "-c", boot, name, self.disk, self.mount_point], stdout=subprocess.PIPE)
        if not self.process.stdout.readline():
            raise RuntimeError(f"the namespaces of {self.address} could not be created")
        pid = self.process.pid
        self.proc = Path(f"/proc/{pid}/root/proc")
        self.prefix = ["nsenter", f"--target={pid}", "--net", "--uts", "--mount",
                       f"--pid=/proc/{pid}/ns/pid_for_children"]
        ip(f"link add name {name} type veth peer name eth0 netns {pid}", f"link set {name} master switch up")
        ip("link set lo up", f"address add {self.address}/24 dev eth0", "link set eth0 up", prefix=self.prefix)


class HostedServer(Server):
    def __init__(self, program, host, port, **options):
        super().__init__(program, host.disk, host.address, port, **options)
        self.prefix = host.prefix
        self.proc = host.proc
        self.folder_on_host = host.mount_point / self.folder.name

    def send_signal(self, number):
        subprocess.run([*self.prefix, "sh", "-c", f"kill -{int(number)} {int(self.pidfile.read_text())}"], check=True)


class HostedDeployment(Deployment):
    """Each Sentinel shares its host with a node, if there are enough nodes. The clients are on another host."""

    timeout_ms = 3000  # A failover that only the load has caused would lose writes.

    def create_servers(self):
        ip("link add name switch type bridge", f"address add {NETWORK}.1/24 dev switch", "link set switch up")
        hosts = [Host(self.root, 11 + index) for index in range(max(3, self.history.nodes))]
        self.install_ssh(hosts)
        nodes = [HostedServer(self.program, host, NODE_PORT) for host in hosts[:self.history.nodes]]
        if self.topology != "sentinel":
            return nodes, []
        password = NEW_PASSWORD if self.history.sentinel_password else PASSWORD
        return nodes, [HostedServer(self.program, host, SENTINEL_PORT, sentinel=True, password=password)
                       for host in hosts]

    def install_ssh(self, hosts):
        cases = [f'    {host.address}) exec env -i PATH="$PATH" {shlex.join(host.prefix)} sh -c "$*" ;;'
                 for host in hosts]
        path = self.root / "bin/ssh"
        path.parent.mkdir()
        path.write_text(SSH.format(cases="\n".join(cases)))
        path.chmod(0o755)
