extension LabHosts {
    /// Everything that needs root, as a shell script.
    ///
    /// Called with the lab's directory, the number of its network, a verb and its arguments. A host is a set of
    /// network, mount, PID, UTS and time namespaces. It has an overlay on `/etc`, and its own `/var/log`, root home
    /// directory and small data disk. Its first process is sshd.
    static let script = #"""
        set -eu
        lab=$1 net=$2 verb=$3
        shift 3
        bridge=rcdoctor$net
        space() { echo "rcdoctor$net-$1"; }

        # Runs a program in a host, as root there.
        on() { host=$1; shift; nsenter -t "$(cat "$lab/$host/pid")" -m -u -n -p -T -- "$@"; }

        # The first process of a host. A newly booted host subtracts the real uptime from its own.
        boot() {
          dir=$lab/$1
          rm -f "$dir/ready"
          offset=0
          if [ "${2-}" = again ]; then read -r up _ </proc/uptime; offset=$((1 - ${up%.*})); fi
          setsid ip netns exec "$(space "$1")" \
            unshare --mount --pid --uts --time --boottime "$offset" --fork --kill-child --mount-proc \
            sh -c "$init" sh "$dir" "db$1" </dev/null >"$dir/console" 2>&1 &
          parent=$!
          tries=0
          until [ -e "$dir/ready" ]; do
            tries=$((tries + 1))
            if [ $tries -gt 250 ]; then cat "$dir/console" >&2; return 1; fi
            sleep 0.02
          done
          set -- $(cat "/proc/$parent/task/$parent/children")
          echo "$1" >"$dir/pid"
        }
        init='
        set -e
        hostname "$2"
        mount -t overlay overlay -o "lowerdir=/etc,upperdir=$1/etc,workdir=$1/work" /etc
        mkdir -p /var/lib/redis
        mount --bind "$1/log" /var/log
        mount -o loop "$1/disk" /var/lib/redis
        mount --bind "$1/root" /root
        mount -t tmpfs tmpfs /run
        mkdir -p /run/sshd /run/redis
        chown 6379:6379 /run/redis
        : >"$1/ready"
        exec /usr/sbin/sshd -D -f /etc/ssh/lab_config -E /var/log/sshd.log
        '

        start() {
          on "$1" sh -c "${2-}"' exec setpriv --reuid=redis --regid=redis --clear-groups $(sed -n s/^ExecStart=//p /etc/systemd/system/redis-server.service)' >/dev/null 2>&1
        }

        # A running host has one server; returns when it is gone.
        stop() {
          on "$1" sh -c 'pid=$(cat /run/redis/redis.pid); kill -'"${2-TERM}"' $pid; while kill -0 $pid 2>/dev/null; do sleep 0.05; done'
        }

        # Ends everything in a host and boots it again; nobody starts its server.
        reboot() {
          kill -9 "$(cat "$lab/$1/pid")"
          sleep 0.2
          boot "$1" again
        }

        # Starts a server in a group that may use this many bytes.
        start_limited() {
          for group in /sys/fs/cgroup/memory/$(space "$1") /sys/fs/cgroup/$(space "$1"); do
            if mkdir -p "$group" 2>/dev/null; then break; fi
          done
          limit=memory.max
          if [ -e "$group/memory.limit_in_bytes" ]; then limit=memory.limit_in_bytes; fi
          echo "$2" >"$group/$limit"
          (echo 0 >"$group/cgroup.procs" && start "$1")
        }

        make() {
          host=$1 server=$2 dir=$lab/$1 address=10.79.$net.$1
          mkdir -p "$dir/etc/ssh" "$dir/etc/redis" "$dir/etc/systemd/system" "$dir/work" "$dir/log/redis" "$dir/root/.ssh"
          ip netns add "$(space "$host")"
          ip link add "$bridge-$host" type veth peer name eth0 netns "$(space "$host")"
          ip link set "$bridge-$host" master "$bridge" up
          ip -n "$(space "$host")" link set lo up
          ip -n "$(space "$host")" link set eth0 up
          ip -n "$(space "$host")" address add "$address/24" dev eth0
          cp "$lab/ssh/host" "$dir/etc/ssh/lab_host"
          cat >"$dir/etc/ssh/lab_config" <<END
        HostKey /etc/ssh/lab_host
        PidFile none
        UsePAM no
        PasswordAuthentication no
        END
          cp "$lab/ssh/id.pub" "$dir/root/.ssh/authorized_keys"
          chmod -R go= "$dir/root"
          grep -v '^redis:' /etc/passwd >"$dir/etc/passwd"
          echo 'redis:x:6379:6379::/var/lib/redis:/usr/sbin/nologin' >>"$dir/etc/passwd"
          grep -v '^redis:' /etc/group >"$dir/etc/group"
          echo 'redis:x:6379:' >>"$dir/etc/group"
          printf '[Service]\nType=forking\nUser=redis\nExecStart=%s /etc/redis/redis.conf\n' "$server" >"$dir/etc/systemd/system/redis-server.service"
          cat >"$dir/etc/redis/redis.conf" <<END
        port 7000
        bind 0.0.0.0
        protected-mode no
        requirepass tutorial
        masterauth tutorial
        cluster-enabled yes
        cluster-node-timeout 2000
        appendonly yes
        daemonize yes
        dir /var/lib/redis
        logfile /var/log/redis/redis-server.log
        pidfile /run/redis/redis.pid
        repl-diskless-sync-delay 0
        END
          case $("$server" --version) in Redis*v=8.1[2-9].*) echo 'cluster-bus-port-protected-mode no' >>"$dir/etc/redis/redis.conf" ;; esac
          chown -R 6379:6379 "$dir/log/redis" "$dir/etc/redis"
          truncate -s 64M "$dir/disk"
          mkfs.ext4 -q -m 0 -E root_owner=6379:6379 "$dir/disk"
          echo "$address $(cut -d' ' -f1,2 "$lab/ssh/host.pub")" >>"$lab/ssh/known_hosts"
        }

        case $verb in
        up)
          mkdir -p "$lab/ssh"; chmod 700 "$lab" "$lab/ssh"
          ssh-keygen -q -t ed25519 -N '' -C lab -f "$lab/ssh/id"
          ssh-keygen -q -t ed25519 -N '' -C lab -f "$lab/ssh/host"
          printf 'User root\nIdentityFile %s/ssh/id\nIdentitiesOnly yes\nUserKnownHostsFile %s/ssh/known_hosts\n' "$lab" "$lab" >"$lab/ssh/config"
          ip link add "$bridge" type bridge
          ip link set "$bridge" up
          ip address add "10.79.$net.254/24" dev "$bridge"
          for host in $(seq "$1"); do make "$host" "$2"; boot "$host"; start "$host"; done ;;
        down)
          for dir in "$lab"/[0-9]*; do
            host=${dir##*/}
            ip netns pids "$(space "$host")" 2>/dev/null | xargs -r kill -9 2>/dev/null || true
            ip netns delete "$(space "$host")" 2>/dev/null || true
            # The namespace may live on for a while in the mounts of other processes.
            ip link delete "$bridge-$host" 2>/dev/null || true
          done
          ip link delete "$bridge" 2>/dev/null || true
          nft delete table netdev "$bridge" 2>/dev/null || true
          for group in /sys/fs/cgroup/memory/"$bridge"-* /sys/fs/cgroup/"$bridge"-*; do
            tries=0
            while [ -d "$group" ] && [ $tries -lt 50 ] && ! rmdir "$group" 2>/dev/null; do
              tries=$((tries + 1))
              sleep 0.02
            done
          done ;;
        break) host=$2; eval "$1" ;;
        esac
        """#
}
