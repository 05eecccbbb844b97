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

# r_require_room KIB
# Fails unless the current directory has room for that much data.
r_require_room() {
    free=$(df -Pk . | { read -r _; read -r _ _ _ free _; echo "$free"; })
    # As much again stays free for the server, between 1 and 64 MiB.
    need=$(($1 + ($1 > 65536 ? 65536 : $1 > 1024 ? $1 : 1024)))
    [ "${free:-0}" -ge $need ] || r_fail "the copy needs $need KiB, but $(pwd -P) has only $free KiB free"
}

# r_copy FILE [BYTES]
# Copies a data file, or its first bytes, into the current directory. A manifest and all later files go into `aof`.
r_copy() (
    case "$1:$(ls aof)" in
    *.manifest: | *:?*) into=aof ;;
    *) into=. ;;
    esac
    exec 4>"$into/${1##*/}" && r_open "$1" || exit
    if [ -n "$2" ]; then head -c "$2"; else cat; fi <&3 >&4
)

# r_exec USER EXECUTABLE ARGUMENT...
# Replaces the shell with an executable, so that its process ID is known. Only root changes to USER, a name or an ID.
r_exec() {
    user=$1 && shift
    case $(id -u):$user in
    0: | 0:0 | 0:root | [1-9]*) exec "$@" ;;
    esac
    if setpriv --help 2>&1 | grep -q reuid; then
        group=$(id -g "$user" 2>/dev/null) && exec setpriv --reuid "$user" --regid "$group" --init-groups -- "$@"
        exec setpriv --reuid "$user" --regid "$user" --clear-groups -- "$@"
    fi
    # shellcheck disable=SC2016 # The shell that su starts expands the arguments.
    exec su -s /bin/sh -c 'exec "$0" "$@"' -- "$(id -un "$user")" "$@"
}

# r_give USER PATH
# Makes a user the owner of a directory and its files, if this shell runs as root.
r_give() {
    [ -z "$1" ] || [ "$(id -u)" != 0 ] || chown -R "$1" "$2"
}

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
# Prints the owner and the octal mode of a file, as UID:MODE. Fails for a private file whose mode this user can't set.
r_mode() (
    r_open "$1"
    now=$(stat -L -c %u:%a /proc/self/fd/3) || exit
    case $(id -u) in
        0 | "${now%:*}") ;;
        *) [ $((0${now#*:} & 044)) = $((044)) ] || r_fail "only its owner and root can set the mode of $1" ;;
    esac
    echo "$now"
)

# r_umask PID
# Prints the umask of a process, in octal.
r_umask() {
    sed -n 's/^Umask:[[:space:]]*//p' "/proc/$1/status"
}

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

# r_start_stand_in USER DIRECTORY EXECUTABLE CONFIG OPTION...
# Starts a server in the background that only pretends to load an AOF. With a `key-load-delay` of 100 microseconds it
# reaches the invalid last line after 20 s or more, and exits even if this shell was killed.
r_start_stand_in() {
    # The server's user may have no access to the TMPDIR of root.
    stand_in_dir=$(if [ -n "$1" ] && [ "$1" != "$(id -un)" ]; then TMPDIR=/tmp mktemp -d; else mktemp -d; fi) &&
        stand_in_log=$(mktemp) || return
    awk 'BEGIN { for (i = 0; i < 200000; i++) printf "*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n"; print "end" }' \
        >"$stand_in_dir/appendonly.aof" && r_give "$1" "$stand_in_dir"
    (user=$1 && cd "$2" && shift 2 && r_exec "$user" "$@" --dir "$stand_in_dir") >"$stand_in_log" 2>&1 &
    stand_in=$!
    trap 'r_stop_stand_in >/dev/null' EXIT
    trap 'exit 1' HUP INT PIPE TERM
}

# r_check_stand_in
# Succeeds if that server is running.
r_check_stand_in() { [ -n "$stand_in" ] && grep -q '^State:[^Z]*$' "/proc/$stand_in/status" 2>/dev/null; }

# r_stop_stand_in
# Stops that server, and removes its files. If it has exited by itself, prints the end of its output, and fails.
r_stop_stand_in() {
    trap - EXIT
    if r_check_stand_in; then
        kill -9 "$stand_in" && failed=0
    else
        tail -n 50 "$stand_in_log"
        failed=1
    fi
    wait "$stand_in" 2>/dev/null
    rm -rf "$stand_in_dir" "$stand_in_log"
    return "$failed"
}

# ---- Data files

# r_read_end PATH BYTES
# Prints the size of a file on one line, followed by at most that many bytes before that size.
r_read_end() (
    r_open "$1"
    size=$(stat -L -c %s /proc/self/fd/3) || exit
    skip=$((size > $2 ? size - $2 : 0))
    echo "$size"
    tail -c +$((skip + 1)) <&3 2>/dev/null | head -c $((size - skip))
)

# r_save PREFIX KIB CONFIG FILE...
# Copies data files of that total size into a new private directory, with the text CONFIG as redis.conf. Prints the path
# of the directory, which is PREFIX with a random suffix.
r_save() (
    prefix=$1 need=$2 config=$3 && shift 3
    r_enter "${prefix%/*}/."
    r_require_room "$need"
    umask 077 && r_private "${prefix##*/}"
    (
        mkdir aof && printf %s "$config" >redis.conf && for file; do
            r_copy "$file" || exit
        done
    ) || {
        rm -rf ./*
        rmdir "../$dir"
        exit 1
    }
    r_sync ./* aof/* . ..
    echo "$here"
)

# r_convert SERVER [USER [LINES]]
# Has a server load the files in the directory `work/data`, and prints the path of an RDB file with their dataset. The
# server is killed once it uses more memory than the host has left. A server skips the commands that it rejects; the
# comment "# fail on errors" in the config file makes that a failure. LINES are further config lines, which may be
# confidential, and so reach the server only through a pipe.
r_convert() (
    trap 'kill -9 $pid 2>/dev/null; rm -rf "$work"' EXIT
    trap 'exit 1' HUP INT PIPE TERM
    log=$work/log
    cd -P "$work/data" && mv redis.conf .. && r_give "$2" . || exit
    # An AOF does not record how many databases its server had, and each costs up to 6 kB of memory.
    for databases in 1024 32768 1048576; do
        : >"$log"
        { cat ../redis.conf && printf %s "$3"; } | (
            echo 1000 >/proc/self/oom_score_adj
            r_exec "$2" "$1" - --port 0 --unixsocket socket --databases $databases --dbfilename converted.rdb \
                --save 86400 1
        ) >>"$log" 2>&1 &
        pid=$! stopped=
        while kill -0 $pid 2>/dev/null; do
            if grep -q 'Error trying to save' "$log"; then
                kill -9 $pid
            elif awk '/^MemAvailable:/ { free = $2 } /^VmRSS:/ { used = $2 } END { exit !(free && used > free) }' \
                /proc/meminfo /proc/$pid/status 2>/dev/null; then
                r_fail "the host has too little free memory to load the AOF"
            elif [ -z "$stopped" ] && grep -qi 'ready to accept' "$log"; then
                # SIGTERM makes the server save its dataset and exit.
                kill $pid
                stopped=1
            fi
            # The output keeps the connection alive, and ends this function if rcdoctor has gone.
            echo >&2
            sleep 0.1 2>/dev/null || sleep 1
        done
        pid=
        # Valkey 9.2 hides the text of the error.
        grep -qE "DB index is out of range|redacted.* command 'select'|more than [0-9]+ databases" "$log" || break
        rm -f converted.rdb
    done
    # Quoted lines, quoted command names and the messages of modules may be confidential.
    [ -f converted.rdb ] || r_fail "$1 failed to load the files: $(grep . "$log" | grep -vE '>>>| <[^ ]*> ' | tail -n 3 |
        sed "s/ '.*'/ .../" | tr '\n' ' ')"
    if grep -q '^# fail on errors' ../redis.conf && grep -q 'error to its AOF-loading-client' "$log"; then
        r_fail "$1 has rejected some of its commands"
    fi
    trap - EXIT
    echo "$(pwd -P)/converted.rdb"
)

# r_load_aof SERVER KIB CONFIG USER LINES [FILE BYTES]...
# Like `r_convert`, for copies of files, or of their first BYTES. An AOF can hold any command, and LINES can load any
# module, so the server runs as USER. If that is empty or root, it runs as the owner of the first file.
r_load_aof() (
    server=$1 size=$2 config=$3 user=$4 lines=$5 && shift 5
    owner=$(r_open "$1" && stat -L -c %u /proc/self/fd/3) || r_fail "$owner"
    if [ -n "$user" ]; then
        uid=$(id -u "$user" 2>/dev/null) || uid=$user
        case $(id -u) in 0 | "$uid") ;; *) r_fail "only root and $user can load the AOF as the server would. Add --sudo" ;; esac
        [ "$uid" = 0 ] || owner=$uid
    fi
    # The RDB file needs at most as much space again.
    cd "$work" && r_require_room $((2 * size))
    mkdir data data/aof && cd data && printf %s "$config" >redis.conf || exit
    while [ $# -gt 0 ]; do
        r_copy "$1" "$2" && shift 2 || exit
    done
    r_convert "$server" "$owner" "$lines"
)

# r_real_path PATH
# Prints the path of a regular file without symbolic links.
r_real_path() (
    r_open "$1" && echo "${here%/}/$name"
)

# r_find_rdb DIRECTORY SERVER
# Prints the path of an RDB file with the dataset of a backup. SERVER converts an AOF, unless it is empty.
r_find_rdb() (
    r_enter "$1/."
    # A server may run with the config file of this directory.
    # shellcheck disable=SC2015 # The function must fail if any of the conditions is false.
    r_trusted . && [ ! -k . ] && ! r_shared || r_fail "another user can change $here. Run this as its owner"
    # The config file of a real server would name that server's directory, and might have both an AOF and an RDB file.
    ! grep -qvE '^(dbfilename|appendonly|appenddirname|appendfilename) ' redis.conf ||
        r_fail "$here is not the backup of a repair. Copy its data files to this host"
    name=$(sed -n 's/^dbfilename "\(.*\)"$/\1/p' redis.conf) || exit
    if [ -z "$name" ] && [ -f dump.rdb ] && ! grep -q '^appendonly yes' redis.conf; then name=dump.rdb; fi
    if [ -z "$name" ]; then
        [ -n "$2" ] || r_fail "an AOF needs a server"
        mkdir "$work/data" && cp -R ./* "$work/data" && r_convert "$2"
    else
        r_open "$name" && echo "$here/$name"
    fi
)

# r_open_rdb FUNCTION ARGUMENT...
# Opens the RDB file whose path one of the three functions above prints, as descriptor 5 for `r_read_rdb`.
r_open_rdb() {
    work=$(mktemp -d) || return
    # After a failure, `rdb` holds the reason instead of the path.
    rdb=$("$@") && exec 5<"$rdb" &&
        rdb=$([ "$(readlink /proc/self/fd/5)" = "$rdb" ] || r_fail "$rdb has just been replaced")
    # The open file outlasts its name, so nothing is left behind if rcdoctor is killed.
    failed=$? && rm -rf "$work"
    printf '%s\n' "$rdb"
    return $failed
}

# r_read_rdb
# Prints the next 16 MiB of the file on descriptor 5; nothing at its end.
r_read_rdb() { dd bs=1048576 count=16 <&5 2>/dev/null; }
