#!/rig/sh
# The program of all images of the player, and with the name `check` their health check. It never runs the arguments of
# its container. The file /rig/settings says how the image behaves; images.py writes it.
PATH=/rig
read_clock() { read -r now _ </proc/uptime && now=${now%.*}${now#*.}; }
# Unlike a plain `sleep`, this lets a signal through.
pause() { sleep "$1" & wait $!; }

# Looks up a name, and connects if there is a port. Virtual addresses need IPVS, so it connects to a task of a service.
reaches() {
    [ -n "$2" ] || { nslookup -type=a "$1" >/dev/null 2>&1; return; }
    nc -w 1 "tasks.$1" "$2" </dev/null >/dev/null 2>&1 || nc -w 1 "$1" "$2" </dev/null >/dev/null 2>&1
}

check() {
    if read -r began </dev/shm/began && read_clock && [ $((now - began)) -ge "$healthy_after" ]; then
        [ $((now - began)) -lt "${unhealthy_after:-$now}" ] && health_needs && exit 0
    fi 2>/dev/null
    [ -z "$check_hangs" ] || sleep 1000000
    exit 1
}

# A name, a port, the pause between attempts, and the hundredths of a second after which the program gives up.
need() {
    read_clock && since=$now
    until reaches "$1" "$2"; do
        read_clock
        [ -n "$3" ] && [ $((now - since)) -lt "${4:-$now}" ] || exit 1
        pause "$3"
    done
}

# Each line of awk's input takes a mebibyte. The program ends if the kernel kills awk, unless it is meant as a child.
use_memory() {
    {
        used=$memory_initial
        seq "$used"
        while sleep 1 && [ "$memory_per_hour" -gt 0 ] && [ "$used" -lt "$memory_ceiling" ]; do
            wanted=$((memory_initial + (seconds += 1) * memory_per_hour / 3600))
            seq $((wanted - used))
            used=$wanted
        done
        sleep 1000000
    } | {
        awk '{ kept[NR] = sprintf("%1044000s", "") }'
        [ -n "$memory_in_child" ] || kill -USR1 $$
    } &
}

runs_own_program() {
    case $1 in "" | -* | *.conf) return 0 ;; esac
    case " ${data_commands:-$1} " in *" ${1##*/} "*) return 0 ;; esac
    return 1
}

end_after() { pause "$2" && exit "$1"; }

# The lock is a named pipe that its holder keeps open, since a writer can open a pipe only if it has a reader.
open_data() {
    mkdir -p "$data_path" && cd "$data_path" || exit 1
    if [ -f copy ]; then
        is_new=
        case " $data_unreadable " in *" $(cat writer) "*) end_after $data_exit ;; esac
        { : >lock && : >/dev/shm/overlaps; } &
        pause 0.3
        kill $! 2>/dev/null
    else
        is_new=1
        has_required_variable || end_after $data_exit
        cat /proc/sys/kernel/random/uuid >copy
        mkfifo lock
    fi
    if [ -f /dev/shm/overlaps ]; then
        [ "$second_writer" != fails ] || end_after $data_exit
        [ "$second_writer" != damages ] || damages=1
        ending=${after_overlap:-$ending}
    fi
    exec 9<>lock
    echo "$image" >writer
    container=$(sed -n 's|.*/containers/\(.\{12\}\).*/hostname .*|\1|p' /proc/self/mountinfo)
    wget -q -O /dev/null "http://$player/data?container=$container&copy=$(cat copy)&is_new=$is_new&damages=$damages"
}

arguments=$*
while read -r line; do
    case $line in options*host:*) host=${line#*host:} && host=${host%% *} ;; esac
done </etc/resolv.conf
. /rig/settings
[ "$0" = /rig/program ] || check

trap 'exit 137' USR1
[ -n "$ignores_stop" ] || trap 'sleep "$stop"; exit "$stop_code"' TERM INT QUIT
[ -z "$memory_initial" ] || use_memory
start_needs
read_clock && echo "$now" >/dev/shm/began
if [ -n "$data_path" ] && runs_own_program "$1"; then open_data; fi
for port in $ports; do
    { sleep "$listens_after" && httpd -p "$port"; } &
done
end_after ${ending:-0 1000000}
