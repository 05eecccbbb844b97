# shellcheck shell=sh
# The operations of a repair on a host, for POSIX sh with GNU or BusyBox utilities on Linux; ShellCommand.swift builds
# the calls. The shell reads these definitions from standard input, after queries.sh.
#
# The server's user can often write to these directories, while the shell runs as root. So the functions follow the same
# links as `SafeFile`, and ask /proc what they have really opened. They write only inside a new private directory, and
# move the result into place with a rename, which follows no link.
#
# Arguments: none; the comment of each function lists its own.
# Output: as stated for each function. After a failure, the last line is the reason.
# Exit status of a function: 0 for success, 44 if a file to open does not exist (`ShellCommand.missingFileStatus`), and
#   any other status for other failures.
#
# The helpers exit when they fail, and change the directory. So each operation that uses them runs in a subshell, with
# its body in parentheses. The variable `here` holds the real path of the current directory.
#
# shellcheck disable=SC3065 # POSIX lacks `test -k`, but dash, bash and BusyBox have it.

# ---- Helpers

# r_fail MESSAGE [STATUS]
r_fail() {
    echo "$1"
    exit "${2:-1}"
}

# r_cd COMPONENT
# Changes the directory by one component of a path, and fails if that component has become a symbolic link.
r_cd() {
    case $1 in
    / | . | ..)
        cd -P "$1" || exit
        here=$(readlink /proc/self/cwd)
        return
        ;;
    esac
    here=${here%/}/$1 && cd -P "./$1" || exit
    [ "$(readlink /proc/self/cwd)" = "$here" ] || r_fail "$here has just been replaced"
}

# r_trusted PATH
# Succeeds if the owner is root, the user of this shell, or the user who ran sudo.
r_trusted() {
    case $(stat -c %u "$1") in
    0 | "$(id -u)" | "${SUDO_UID:-0}") ;;
    *) return 1 ;;
    esac
}

# r_shared
# Succeeds if other users can replace the entries of the current directory.
r_shared() {
    others=022
    # Except for root, a user's own group is trusted.
    if [ "$(id -u)" != 0 ] && [ "$(stat -c %g .)" = "$(id -g)" ]; then others=02; fi
    [ ! -k . ] && [ $((0$(stat -c %a .) & others)) != 0 ]
}

# r_enter PATH
# Changes to the directory of a path, and sets `name` to the last component. Follows up to 40 trusted symbolic links.
r_enter() {
    rest=$1 links=0
    r_cd .
    while :; do
        case $rest in /*) r_cd / ;; esac
        # Move the first component from `rest` to `name`, without the slashes around it.
        while [ "${rest#/}" != "$rest" ]; do rest=${rest#/}; done
        name=${rest%%/*}
        rest=${rest#"$name"}
        while [ "${rest#/}" != "$rest" ]; do rest=${rest#/}; done
        if [ -L "./$name" ]; then
            # shellcheck disable=SC2015 # The function must fail if any of the conditions is false.
            r_trusted . && r_trusted "./$name" && ! r_shared && [ $((links += 1)) -le 40 ] ||
                r_fail "${here%/}/$name is a symbolic link that another user can change, so it is not followed. Use the real path"
            rest=$(readlink "./$name")${rest:+/$rest}
        elif [ -n "$rest" ]; then
            r_cd "$name"
        else
            return 0
        fi
    done
}

# r_open PATH
# Opens a regular file for reading as descriptor 3, after `r_enter PATH`.
r_open() {
    r_enter "$1"
    [ -e "./$name" ] || r_fail "there is no file $1" 44
    [ -f "./$name" ] || r_fail "$1 is not a regular file"
    exec 3<"./$name"
    [ "$(readlink /proc/self/fd/3)" = "${here%/}/$name" ] || r_fail "$1 has just been replaced"
}

# r_private PREFIX
# Creates a private directory in the current one, changes to it, and sets `dir` to its relative path.
r_private() {
    dir=$(mktemp -d "./$1-XXXXXX" 2>&1) || r_fail "cannot write to $here: ${dir##*: }"
    r_cd "${dir#./}"
    # Another user may have swapped the directory, so it must be ours, private and empty.
    case $(stat -c '%u %a' .)$(ls -A) in
    "$(id -u) "*700) ;;
    *) r_fail "$here is not private" ;;
    esac
}

# r_sync PATH...
# Writes files and directories to disk, where the host supports that.
r_sync() {
    sync "$@" 2>/dev/null
    return 0
}

# r_put PATH
# Replaces a name with standard input, with the owner, group and mode of the file on descriptor 3.
r_put() (
    r_enter "${1%/*}/." && r_private .rcdoctor
    trap 'rm -f new; rmdir "../$dir"' EXIT
    wanted=$(stat -L -c '%u %g %a' /proc/self/fd/3)
    cp -p /proc/self/fd/3 new 2>/dev/null
    chmod u+w new && cat >new && chmod "${wanted##* }" new || exit
    [ "$(stat -c '%u %g %a' new)" = "$wanted" ] ||
        r_fail "the owner and group ($(stat -L -c %u:%g /proc/self/fd/3)) can't be kept. Run as root, or add --sudo"
    r_sync new
    mv -fT new "../${1##*/}" && r_sync ..
)

# ---- Config files

# r_read PATH MAX_BYTES
# Prints a file, and fails if the file is larger.
r_read() (
    r_open "$1"
    [ "$(stat -L -c %s /proc/self/fd/3)" -le "$2" ] || r_fail "$1 has more than $2 bytes"
    cat <&3
)

# r_replace PATH BACKUP OLD NEW
# Replaces a file that still has the contents OLD, and keeps these as BACKUP.
# shellcheck disable=SC2059 # OLD and NEW are formats for printf, because an argument can't hold every byte.
r_replace() (
    r_open "$1"
    old=$(printf "$3" | od -v)
    [ "$(od -v <&3)" = "$old" ] || r_fail "$1 has just been changed. Run rcdoctor fix again"
    # An interrupted repair may have made this backup already.
    if [ -L "$2" ] || { [ -e "$2" ] && [ "$(r_read "$2" 999999999 | od -v)" != "$old" ]; }; then
        r_fail "$2 already exists"
    fi
    printf "$3" | r_put "$2" && printf "$4" | r_put "${here%/}/$name"
)

# r_restore PATH BACKUP
# Replaces a file with its backup, and deletes the backup.
r_restore() (
    file=$(r_enter "$1" && echo "${here%/}/$name") || r_fail "$file"
    r_open "$2" && r_put "$file" <&3 && rm -f "./$name"
)

# r_mode PATH
# Prints the owner and the octal mode of a file, as UID:MODE.
r_mode() (
    r_open "$1" && stat -L -c %u:%a /proc/self/fd/3
)

# r_chmod PATH UID:MODE
# Restores a mode. If the file has another owner now, permissions are only removed.
r_chmod() (
    case $2 in *[!0-9:]*) r_fail "the former mode is unknown" ;; esac
    r_open "$1"
    now=$(stat -L -c %u:%a /proc/self/fd/3)
    mode=$((0${2#*:} & 0777))
    [ "${now%:*}" = "${2%:*}" ] || mode=$((mode & 0${now#*:}))
    [ $mode = $((0${now#*:})) ] || chmod "$(printf %o $mode)" /proc/self/fd/3
)

# r_discard BACKUP
# Deletes a backup.
r_discard() (
    r_enter "${1%/*}/." && rm -f "./${1##*/}"
)

# ---- Servers

# r_unit UNIT
# Starts a systemd unit, even if it has reached its limit of restarts.
r_unit() {
    systemctl reset-failed "$1"
    systemctl start "$1"
}

# r_start USER DIRECTORY EXECUTABLE ARGUMENT...
# Runs an executable, with its output and exit status. An empty USER stands for the user of this shell.
r_start() {
    user=$1 && cd "$2" && shift 2 || return 1
    if [ -z "$user" ] || [ "$user" = "$(id -un)" ]; then
        "$@"
    elif command -v runuser >/dev/null; then
        runuser -u "$user" -- "$@"
    else
        # shellcheck disable=SC2016 # The shell that su starts expands the arguments.
        su -s /bin/sh -c 'exec "$0" "$@"' -- "$user" "$@"
    fi
}

# r_version USER EXECUTABLE VERSION
# Fails unless a server's binary has this version.
r_version() {
    case $(r_start "$1" / "$2" --version) in *" v=$3"[!0-9]*) return 0 ;; esac
    echo "the server ran version $3, but $2 is missing or a different version. Start the correct binary manually"
    return 1
}

# ---- Backups of data files

# r_save PREFIX KIB CONFIG FILE...
# Copies data files of that total size into a new private directory, with the text CONFIG as redis.conf. Prints the path
# of the directory, which is PREFIX with a random suffix.
r_save() (
    prefix=$1 need=$2 config=$3 && shift 3
    r_enter "${prefix%/*}/."
    free=$(df -Pk . | { read -r _; read -r _ _ _ free _; echo "$free"; })
    # As much again stays free for the server, between 1 and 64 MiB.
    need=$((need + (need > 65536 ? 65536 : need > 1024 ? need : 1024)))
    [ "${free:-0}" -ge $need ] || r_fail "the backup needs $need KiB, but $here has only $free KiB free"
    umask 077 && r_private "${prefix##*/}"
    (
        mkdir aof && printf %s "$config" >redis.conf && for file; do
            case $file in
            *.base.* | *.incr.* | *.manifest) into=aof ;;
            *) into=. ;;
            esac
            (exec 4>"$into/${file##*/}" && r_open "$file" && cat <&3 >&4) || exit
        done
    ) || {
        rm -rf ./*
        rmdir "../$dir"
        exit 1
    }
    r_sync ./* aof/* . ..
    echo "$here"
)

# r_convert SERVER
# Has a server load the backup in the current directory, and prints the path of an RDB file in the directory `work`.
r_convert() (
    trap 'kill -9 $pid 2>/dev/null; rm -rf "$work"' EXIT
    trap 'exit 1' HUP INT PIPE TERM
    cp -R ./* "$work" && cd "$work" || exit
    # An AOF does not record how many databases its server had, and each costs up to 6 kB of memory.
    for databases in 1024 32768 1048576; do
        : >log
        "$1" ./redis.conf --port 0 --unixsocket socket --databases $databases --dbfilename converted.rdb \
            --save 86400 1 >>log 2>&1 &
        pid=$! stopped=
        while kill -0 $pid 2>/dev/null; do
            if grep -q 'Error trying to save' log; then
                kill -9 $pid
            elif [ -z "$stopped" ] && grep -qi 'ready to accept' log; then
                # SIGTERM makes the server save its dataset and exit.
                kill $pid
                stopped=1
            fi
            # The output keeps the connection alive, and ends this function if rcdoctor has gone.
            echo >&2
            sleep 0.2 2>/dev/null || sleep 1
        done
        pid=
        grep -qE 'DB index is out of range|more than [0-9]+ databases' log || break
        rm -f converted.rdb
    done
    [ -f converted.rdb ] || r_fail "$1 failed to load the files: $(grep . log | tail -n 3 | tr '\n' ' ')"
    trap - EXIT
    readlink -f converted.rdb
)

# r_find_rdb DIRECTORY SERVER
# Prints the path of an RDB file with the dataset of a backup. SERVER converts an AOF.
r_find_rdb() (
    r_enter "$1/."
    # A server may run with the config file of this directory.
    # shellcheck disable=SC2015 # The function must fail if any of the conditions is false.
    r_trusted . && [ ! -k . ] && ! r_shared || r_fail "another user can change $here. Run this as its owner"
    name=$(sed -n 's/^dbfilename "\(.*\)"$/\1/p' redis.conf) || exit
    if [ -z "$name" ] && [ -f dump.rdb ] && ! grep -q '^appendonly yes' redis.conf; then name=dump.rdb; fi
    if [ -z "$name" ]; then
        r_convert "$2"
    else
        r_open "$name" && echo "$here/$name"
    fi
)

# r_open_rdb DIRECTORY SERVER
# Opens the dataset of a backup as an RDB file on descriptor 5, which stays open for `r_read_rdb`.
r_open_rdb() {
    work=$(mktemp -d) || return
    # After a failure, `rdb` holds the reason instead of the path.
    rdb=$(r_find_rdb "$@") && exec 5<"$rdb" &&
        rdb=$([ "$(readlink /proc/self/fd/5)" = "$rdb" ] || r_fail "$rdb has just been replaced")
    # The open file outlasts its name, so nothing is left behind if rcdoctor is killed.
    failed=$? && rm -rf "$work"
    printf '%s\n' "$rdb"
    return $failed
}

# r_read_rdb
# Prints the next 16 MiB of the file on descriptor 5; nothing at its end.
r_read_rdb() { dd bs=1048576 count=16 <&5 2>/dev/null; }
