// Preloaded into each TestServer: a server that connects to the same port again within 20 ms then idles for that long.
//
// A replica without its master's password retries without a pause. Three of them take every CPU, and the scans of all
// other tests run into their timeouts. Priorities don't help: the replicas must still respond to their own scan.
#define _GNU_SOURCE
#include <netinet/in.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static _Thread_local int is_retrying;

static long milliseconds(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

int connect(int socket, const struct sockaddr *address, socklen_t length) {
    static struct sockaddr_in last;
    static long last_time;
    if (length == sizeof last) {
        if (memcmp(address, &last, length) == 0 && milliseconds() - last_time < 20) is_retrying = 1;
        memcpy(&last, address, length);
        last_time = milliseconds();
    }
    return syscall(SYS_connect, socket, address, length);
}

// Anywhere else the server would count the pause as work, and a scan would report that its main thread waits.
int epoll_wait(int epoll, struct epoll_event *events, int count, int timeout) {
    if (is_retrying) usleep(20000);
    is_retrying = 0;
    return epoll_pwait(epoll, events, count, timeout, NULL);
}
