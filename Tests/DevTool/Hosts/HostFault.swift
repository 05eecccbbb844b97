import Lab

/// A host-level fault, injected into one of the lab's hosts.
struct HostFault: Sendable {
    let name: String
    /// ID of the rule that should detect it.
    let rule: String
    let summary: String
    let script: String

    static func named(_ name: String) throws(LabError) -> HostFault {
        guard let fault = all.first(where: { $0.name == name }) else {
            throw LabError.unknownFault(name, known: all.map(\.name))
        }
        return fault
    }

    /// In the script `$host` is the number of the target host.
    static let all: [HostFault] = [
        HostFault(
            name: "host-directive-misspelt",
            rule: "config/refused-by-server",
            summary: "redis.conf has a misspelled directive, and the server does not start",
            script: "stop $host; on $host sed -i 's/^appendonly/apendonly/' /etc/redis/redis.conf; start $host || true"
        ),
        HostFault(
            name: "host-aof-damaged",
            rule: "persistence/aof-corrupt",
            summary: "the AOF ends with invalid data, and the server does not start",
            script: """
                stop $host KILL
                on $host sh -c 'echo "neither this nor that" >>$(ls /var/lib/redis/appendonlydir/*.incr.aof)'
                start $host
                """
        ),
        HostFault(
            name: "host-disk-full",
            rule: "host/disk-nearly-full",
            summary: "a core dump fills the data disk",
            script: """
                on $host sh -c 'cat /dev/zero >/var/lib/redis/core.4711 2>/dev/null' || true
                on $host sh -c 'for n in $(seq 50); do echo "SET key:$n x"; done | redis-cli -a tutorial --no-auth-warning -p 7000' >/dev/null
                """
        ),
        HostFault(
            name: "host-folder-not-writable",
            rule: "host/data-folder-unwritable",
            summary: "root owns the data directory after a restore from backup, and the server does not start",
            script:
                "stop $host; on $host chown -R root:root /var/lib/redis; on $host chmod 700 /var/lib/redis; start $host || true"
        ),
        HostFault(
            name: "host-out-of-memory",
            rule: "host/killed-for-memory",
            summary: "the kernel's OOM killer has killed the server",
            script: """
                stop $host
                start_limited $host 25000000
                on $host sh -c 'sleep 3; for n in $(seq 30); do echo "SETRANGE key:$n 10000000 x"; done | redis-cli -a tutorial --no-auth-warning -p 7000' \\
                  >/dev/null 2>&1 || true
                """
        ),
        HostFault(
            name: "host-few-open-files",
            rule: "clients/fd-limit-too-low",
            summary: "the server was started with a limit of 100 open files",
            script: "stop $host; start $host 'ulimit -n 100;'"
        ),
        HostFault(
            name: "host-not-started",
            rule: "host/server-not-started",
            summary: "the server was not started after the host booted",
            script: "reboot $host"
        ),
        HostFault(
            name: "host-bus-port-taken",
            rule: "host/server-not-started",
            summary: "the server was stopped, and another process now uses its bus port",
            script: """
                stop $host
                on $host redis-server --port 17000 --bind 127.0.0.1 --daemonize yes --save '' --dir /tmp >/dev/null
                """
        ),
        HostFault(
            name: "host-killed",
            rule: "host/server-not-started",
            summary: "the server was killed and not restarted",
            script: "stop $host KILL"
        ),
        HostFault(
            name: "host-files-of-root",
            rule: "host/data-folder-unwritable",
            summary: "the server was once run as root, and root now owns its files",
            script: """
                stop $host
                on $host sh -c 'rm -f /var/log/redis/*; touch /var/log/redis/redis-server.log; chown -R root /var/lib/redis/*; chmod -R go-w /var/lib/redis'
                start $host || true
                """
        ),
        HostFault(
            name: "host-process-stopped",
            rule: "host/process-stopped",
            summary: "a script stopped the process with SIGSTOP and never resumed it",
            script: "on $host sh -c 'kill -STOP $(cat /run/redis/redis.pid)'"
        ),
        HostFault(
            name: "host-few-processes",
            rule: "host/limit-reached",
            summary: "the process limit of the server's user is too low to fork for a save",
            script: """
                on $host sh -c 'setpriv --reuid=redis --regid=redis --clear-groups prlimit --pid $(cat /run/redis/redis.pid) --nproc=4:4'
                on $host sh -c 'export REDISCLI_AUTH=tutorial
                  for try in $(seq 50); do
                    redis-cli -p 7000 INFO persistence | grep -q bgsave_status:err && exit
                    redis-cli -p 7000 BGSAVE >/dev/null; sleep 0.2
                  done'
                """
        ),
        HostFault(
            name: "host-no-inodes",
            rule: "persistence/disk-full",
            summary: "thousands of empty files have used up the inodes of the data disk",
            script: """
                on $host sh -c 'mkdir /var/lib/redis/chunks; cd /var/lib/redis/chunks; seq 20000 | xargs touch 2>/dev/null' || true
                on $host redis-cli -a tutorial --no-auth-warning -p 7000 BGSAVE >/dev/null
                """
        ),
        HostFault(
            name: "host-disk-read-only",
            rule: "host/disk-fails",
            summary: "the data disk is mounted read-only",
            script: """
                on $host mount -o remount,ro,force /var/lib/redis || on $host sh -c 'echo u >/dev/null; mount --bind -o ro /var/lib/redis /var/lib/redis; mount -o remount,bind,ro /var/lib/redis'
                """
        ),
        HostFault(
            name: "host-route-elsewhere",
            rule: "network/sent-elsewhere",
            summary: "a VPN has added a route that sends packets for some nodes into its tunnel",
            script: """
                on $host ip tuntap add dev tun0 mode tun
                on $host ip link set tun0 up
                on $host ip route add 10.79.$net.4/30 dev tun0
                """
        ),
        HostFault(
            name: "host-jumbo-frames",
            rule: "network/large-packets-lost",
            summary: "two hosts send jumbo frames, which the switch between them drops",
            script: """
                for host in 1 4; do
                  on $host ip link set eth0 gso_max_segs 1; on $host ip link set eth0 mtu 9000
                done
                stop 4; start 4
                """
        ),
        HostFault(
            name: "host-packet-loss",
            rule: "network/packet-loss",
            summary: "a faulty switch port drops 25% of the host's outbound packets",
            script: """
                nft "add table netdev $bridge"
                nft "add chain netdev $bridge loss { type filter hook ingress device \"$bridge-$host\" priority 0; }"
                nft "add rule netdev $bridge loss numgen random mod 4 == 0 drop"
                """
        ),
        HostFault(
            name: "host-bus-way-out",
            rule: "network/firewall-drops",
            summary: "a firewall drops the host's outbound packets to cluster bus ports",
            script: "on $host iptables -I OUTPUT -p tcp --dport 17000 -j DROP"
        ),
        HostFault(
            name: "host-peer-blocked",
            rule: "network/firewall-drops",
            summary: "a firewall drops packets from the first host to the cluster bus port",
            script: "on $host iptables -I INPUT -s 10.79.$net.1 -p tcp --dport 17000 -j DROP"
        ),
    ]
}
