/*
 * What a test lets happen to one process: its wall clock is off or runs at another speed, and fsyncs fail or are slow. Loaded by LD_PRELOAD
 * into every process of a test's cluster; wakes only in a node whose name, the directory of its node.properties, has a file in
 * $STATOR_TEST_FAULTS. The file is the orders, in memory that test and node share:
 *
 *   int64 nanoseconds that the wall clock is ahead
 *   int64 parts of a thousand million that it runs too fast, from the start of the process on
 *   int64 how many of the next fsyncs fail with EIO, each once
 *   int64 how many have failed (told by the node)
 *   int64 nanoseconds that each fsync takes longer
 *   int64 percent of each file system that seem to be used; 0 for the truth
 *
 * In a pod, $TEST_FAULTS_FILE names the file, and the node creates it.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/statvfs.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

struct orders {
    volatile int64_t ahead;
    volatile int64_t drift;
    volatile int64_t failing;
    volatile int64_t failed;
    volatile int64_t delay;
    volatile int64_t used;
};

static struct orders *orders;
static int64_t began;
static int (*real_gettime)(clockid_t, struct timespec *);
static int (*real_fsync)(int);
static int (*real_fdatasync)(int);

static void follow(int shared) {
    if (shared < 0) return;
    void *memory = ftruncate(shared, sizeof(struct orders)) != 0
        ? MAP_FAILED
        : mmap(nullptr, sizeof(struct orders), PROT_READ | PROT_WRITE, MAP_SHARED, shared, 0);
    close(shared);
    if (memory == MAP_FAILED) return;
    struct timespec now;
    real_gettime(CLOCK_MONOTONIC, &now);
    began = now.tv_sec * 1'000'000'000LL + now.tv_nsec;
    orders = memory;
}

[[gnu::constructor]] static void wake() {
    real_gettime = dlsym(RTLD_NEXT, "clock_gettime");
    real_fsync = dlsym(RTLD_NEXT, "fsync");
    real_fdatasync = dlsym(RTLD_NEXT, "fdatasync");
    if (getenv("TEST_FAULTS_FILE") != nullptr) follow(open(getenv("TEST_FAULTS_FILE"), O_RDWR | O_CREAT, 0666));
    const char *directory = getenv("STATOR_TEST_FAULTS");
    int cmdline = open("/proc/self/cmdline", O_RDONLY);
    static char words[1 << 16];
    ssize_t length = cmdline < 0 ? 0 : read(cmdline, words, sizeof words - 1);
    if (cmdline >= 0) close(cmdline);
    if (directory == nullptr || length <= 0) return;
    char *last = words;
    for (char *word = words; word < words + length; word += strlen(word) + 1) last = word;
    char *file = strrchr(last, '/');
    if (file == nullptr || strcmp(file, "/node.properties") != 0) return;
    *file = 0;
    char *name = strrchr(last, '/');
    if (name == nullptr) return;
    char path[4096];
    snprintf(path, sizeof path, "%s%s", directory, name);
    follow(open(path, O_RDWR));
}

static int64_t off() {
    if (orders == nullptr) return 0;
    int64_t nanos = orders->ahead;
    if (orders->drift != 0) {
        struct timespec now;
        real_gettime(CLOCK_MONOTONIC, &now);
        int64_t since = now.tv_sec * 1'000'000'000LL + now.tv_nsec - began;
        nanos += (int64_t)((double)since * (double)orders->drift / 1e9);
    }
    return nanos;
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    if (real_gettime == nullptr) real_gettime = dlsym(RTLD_NEXT, "clock_gettime");
    int result = real_gettime(clock, time);
    if (result == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) {
        int64_t nanos = time->tv_sec * 1'000'000'000LL + time->tv_nsec + off();
        time->tv_sec = nanos / 1'000'000'000LL;
        time->tv_nsec = nanos % 1'000'000'000LL;
    }
    return result;
}

int gettimeofday(struct timeval *restrict time, void *restrict) {
    struct timespec now;
    int result = clock_gettime(CLOCK_REALTIME, &now);
    time->tv_sec = now.tv_sec;
    time->tv_usec = now.tv_nsec / 1000;
    return result;
}

time_t time(time_t *where) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    if (where != nullptr) *where = now.tv_sec;
    return now.tv_sec;
}

static bool fails() {
    if (orders == nullptr) return false;
    for (int64_t left = orders->failing; left > 0; left = orders->failing) {
        if (__sync_bool_compare_and_swap(&orders->failing, left, left - 1)) {
            __sync_fetch_and_add(&orders->failed, 1);
            errno = EIO;
            return true;
        }
    }
    return false;
}

static void delay() {
    int64_t nanos = orders == nullptr ? 0 : orders->delay;
    struct timespec left = {nanos / 1'000'000'000LL, nanos % 1'000'000'000LL};
    while (nanos > 0 && nanosleep(&left, &left) != 0 && errno == EINTR) {}
}

int fsync(int file) {
    delay();
    return fails() ? -1 : real_fsync(file);
}

int fdatasync(int file) {
    delay();
    return fails() ? -1 : real_fdatasync(file);
}

static int measure(const char *function, const char *path, struct statvfs *space) {
    int (*real)(const char *, struct statvfs *) = dlsym(RTLD_NEXT, function);
    int result = real(path, space);
    if (result == 0 && orders != nullptr && orders->used != 0) {
        space->f_bfree = space->f_bavail = space->f_blocks / 100 * (100 - orders->used);
    }
    return result;
}

int statvfs(const char *restrict path, struct statvfs *restrict space) {
    return measure("statvfs", path, space);
}

int statvfs64(const char *restrict path, struct statvfs64 *restrict space) {
    return measure("statvfs64", path, (struct statvfs *)space); /* the same layout with 64 bits */
}
