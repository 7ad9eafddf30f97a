import type { Preload } from '../../local/preload.js'

/**
 * The frames between a server and the simulator. Each has a header of three 32-bit integers: its type, a number that is
 * usually a connection's id, and the length of its data. The two sides take turns: `run` ends the simulator's turn, and
 * `wait` or `exit` the server's. `fork` asks a fork server for a new server.
 */
export const FRAME_TYPES = [
  'data',
  'connect',
  'open',
  'refused',
  'end',
  'reset',
  'signal',
  'run',
  'wait',
  'exit',
  'fork',
] as const

const PRELUDE = `
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#define REAL(name) ((__typeof__(&name))dlsym(RTLD_NEXT, #name))

enum { ${FRAME_TYPES.map((type) => `FRAME_${type.toUpperCase()}`).join(', ')} };
enum { FROM_SIMULATOR = 3, TO_SIMULATOR = 4, MAX_FDS = 1024, MAX_THREADS = 32, SECOND_US = 1000000 };

typedef struct { int type, number, length; } Header;
typedef struct { char *bytes; size_t start, end, capacity; } Queue;
typedef struct {
  enum { UNUSED, NEW, LISTENING, UNACCEPTED, CONNECTING, CONNECTED } state;
  int id, port, error, has_ended, interest;
  long long read_timeout_us;
  Queue unread;
} Socket;

static Socket sockets[MAX_FDS];
static int fd_limit, is_forked;
static unsigned seed;
static long long now_us;

static int fail(int code) {
  errno = code;
  return -1;
}

static char *reserve(Queue *queue, size_t length) {
  if (queue->start == queue->end) queue->start = queue->end = 0;
  if (queue->end + length > queue->capacity) {
    queue->capacity = 2 * (queue->end + length) + 16384;
    queue->bytes = realloc(queue->bytes, queue->capacity);
  }
  return queue->bytes + queue->end;
}

static void append(Queue *queue, const void *bytes, size_t length) {
  memcpy(reserve(queue, length), bytes, length);
  queue->end += length;
}

// A real descriptor reserves the number, and keeps the flags of fcntl().
static int open_socket(int state, int id) {
  int fd = eventfd(0, 0);
  if (fd < 0 || fd >= MAX_FDS) abort();
  sockets[fd] = (Socket){.state = state, .id = id};
  if (fd >= fd_limit) fd_limit = fd + 1;
  return fd;
}
`

const TURNS = `
static Queue output;

static void put_frame(int type, int number, const void *data, int length) {
  append(&output, &(Header){type, number, length}, sizeof(Header));
  append(&output, data, length);
}

static void end_turn(int type, int number) {
  put_frame(type, number, "", 0);
  while (output.start < output.end) {
    long written = syscall(SYS_write, TO_SIMULATOR, output.bytes + output.start, output.end - output.start);
    if (written <= 0) _exit(1);
    output.start += written;
  }
}

// The simulator kills a server by closing this pipe. A null target discards the bytes.
static void take(char *target, size_t length) {
  static char buffer[65536];
  static long start, end;
  while (length > 0) {
    if (start == end) {
      start = 0;
      end = syscall(SYS_read, FROM_SIMULATOR, buffer, sizeof buffer);
      if (end <= 0) _exit(1);
    }
    size_t part = length < end - start ? length : end - start;
    if (target) target = mempcpy(target, buffer + start, part);
    start += part;
    length -= part;
  }
}

static void receive_packet(Header header) {
  for (Socket *socket = sockets; socket < sockets + fd_limit; socket++) {
    if (socket->state == UNUSED || socket->id != header.number) continue;
    if (header.type == FRAME_OPEN) socket->state = CONNECTED;
    if (header.type == FRAME_END) socket->has_ended = 1;
    if (header.type == FRAME_RESET) socket->error = ECONNRESET;
    if (header.type == FRAME_REFUSED) socket->error = ECONNREFUSED;
    take(reserve(&socket->unread, header.length), header.length);
    socket->unread.end += header.length;
    return;
  }
  take(NULL, header.length);
}

static void await_turn(void) {
  Header header;
  int signal = 0;
  while (take((char *)&header, sizeof header), header.type != FRAME_RUN) {
    if (header.type == FRAME_CONNECT) open_socket(UNACCEPTED, header.number);
    else if (header.type == FRAME_SIGNAL) signal = header.number;
    else receive_packet(header);
  }
  double time;
  take((char *)&time, sizeof time);
  if (time > now_us) now_us = time;
  if (signal) raise(signal);
}

static void report_exit(int code, void *unused) {
  if (!is_forked) end_turn(FRAME_EXIT, code);
}

static void redirect(int target, int fd) {
  if (dup2(fd, target) < 0) abort();
}

// Returns in each child. A request has the seed, and four paths: the two pipes, the log and the working directory.
static void serve_forks(void) {
  static const int modes[] = {O_RDONLY, O_WRONLY, O_WRONLY | O_APPEND | O_CREAT};
  signal(SIGCHLD, SIG_IGN);
  // Every child has to inherit the same heap, so the loop must not allocate.
  reserve(&output, sizeof(Header));
  while (1) {
    Header header;
    char paths[4 * PATH_MAX], *path = paths;
    int fds[3];
    take((char *)&header, sizeof header);
    take(paths, header.length);
    for (int index = 0; index < 3; index++, path += strlen(path) + 1) fds[index] = openat(AT_FDCWD, path, modes[index], 0644);
    int is_child = REAL(fork)() == 0;
    if (is_child) {
      seed = header.number;
      signal(SIGCHLD, SIG_DFL);
      redirect(FROM_SIMULATOR, fds[0]);
      redirect(TO_SIMULATOR, fds[1]);
      redirect(STDOUT_FILENO, fds[2]);
      redirect(STDERR_FILENO, fds[2]);
      if (chdir(path) < 0) abort();
    }
    for (int index = 0; index < 3; index++) close(fds[index]);
    if (is_child) return;
    end_turn(FRAME_WAIT, 0);
  }
}

__attribute__((constructor)) static void join_simulation(void) {
  if (!getenv("E2E_SIMULATION")) return;
  // Ctrl-C must not reach the server, which exits when its pipe closes.
  setpgid(0, 0);
  serve_forks();
  on_exit(report_exit, NULL);
  await_turn();
}
`

/** Only one thread runs at a time. The background threads get their turns, in a fixed order, whenever the main thread waits. */
const THREADS = `
typedef struct { sem_t turn; void *(*start)(void *), *argument; pthread_cond_t *awaited; } Thread;

static Thread threads[MAX_THREADS];
static int thread_count, have_threads_run;
static sem_t main_turn;
static __thread Thread *this_thread __attribute__((tls_model("initial-exec")));

static void run_threads(void) {
  for (Thread *thread = threads; thread < threads + thread_count; thread++) {
    if (!thread->start || thread->awaited) continue;
    have_threads_run = 1;
    sem_post(&thread->turn);
    sem_wait(&main_turn);
  }
}

// Returns at the deadline or earlier, so each caller checks its condition in a loop.
static void wait_until(long long deadline_us) {
  if (is_forked) {
    now_us = deadline_us;
  } else if (this_thread) {
    sem_post(&main_turn);
    sem_wait(&this_thread->turn);
  } else {
    end_turn(FRAME_WAIT, deadline_us - now_us < SECOND_US ? deadline_us - now_us : SECOND_US);
    await_turn();
    run_threads();
  }
}

static void *run_thread(void *thread) {
  this_thread = thread;
  sem_post(&main_turn);
  sem_wait(&this_thread->turn);
  void *result = this_thread->start(this_thread->argument);
  this_thread->start = NULL;
  sem_post(&main_turn);
  return result;
}

int pthread_create(pthread_t *id, const pthread_attr_t *attributes, void *(*start)(void *), void *argument) {
  if (thread_count == MAX_THREADS) return EAGAIN;
  if (thread_count == 0) sem_init(&main_turn, 0, 0);
  Thread *thread = &threads[thread_count++];
  *thread = (Thread){.start = start, .argument = argument};
  sem_init(&thread->turn, 0, 0);
  return REAL(pthread_create)(id, attributes, run_thread, thread) ?: sem_wait(&main_turn);
}

int pthread_cond_wait(pthread_cond_t *condition, pthread_mutex_t *mutex) {
  pthread_mutex_unlock(mutex);
  if (this_thread) this_thread->awaited = condition;
  wait_until(now_us);
  return pthread_mutex_lock(mutex);
}

int pthread_cond_broadcast(pthread_cond_t *condition) {
  for (int index = 0; index < thread_count; index++)
    if (threads[index].awaited == condition) threads[index].awaited = NULL;
  return 0;
}

int pthread_cond_signal(pthread_cond_t *condition) { return pthread_cond_broadcast(condition); }
`

const CLOCK = `
enum { SPIN_READS = 10000, SPIN_READS_PER_MS = 8 };
static int clock_reads;

int usleep(useconds_t us) {
  for (long long deadline = now_us + us; now_us < deadline;) wait_until(deadline);
  return 0;
}

int nanosleep(const struct timespec *time, struct timespec *left) {
  return usleep(time->tv_sec * SECOND_US + time->tv_nsec / 1000);
}

// Commands take no time. A server that keeps reading the clock is waiting for it, as a slow script does.
static void count_clock_read(void) {
  if (++clock_reads > SPIN_READS && clock_reads % SPIN_READS_PER_MS == 0) usleep(1000);
}

int clock_gettime(clockid_t clock, struct timespec *time) {
  // The allocator reads the coarse clock, at moments that differ between runs.
  if (clock != CLOCK_MONOTONIC_COARSE) count_clock_read();
  *time = (struct timespec){now_us / SECOND_US, now_us % SECOND_US * 1000};
  return 0;
}

int gettimeofday(struct timeval *time, void *zone) {
  count_clock_read();
  *time = (struct timeval){now_us / SECOND_US, now_us % SECOND_US};
  if (zone) memset(zone, 0, sizeof(struct timezone));
  return 0;
}

time_t time(time_t *result) {
  if (result) *result = now_us / SECOND_US;
  return now_us / SECOND_US;
}
`

const SOCKETS = `
static int is_socket(int fd) { return fd >= 0 && fd < fd_limit && sockets[fd].state != UNUSED; }

static int oldest_unaccepted(void) {
  int oldest = -1;
  for (int fd = 0; fd < fd_limit; fd++)
    if (sockets[fd].state == UNACCEPTED && (oldest < 0 || sockets[fd].id < sockets[oldest].id)) oldest = fd;
  return oldest;
}

static int readiness(Socket *socket) {
  if (socket->state == LISTENING) return oldest_unaccepted() < 0 ? 0 : POLLIN;
  if (socket->error) return POLLIN | POLLOUT;
  if (socket->state != CONNECTED) return 0;
  return socket->has_ended || socket->unread.start < socket->unread.end ? POLLIN | POLLOUT : POLLOUT;
}

static int await_readiness(Socket *socket, int events, long long timeout_us) {
  for (long long deadline = now_us + timeout_us; !(readiness(socket) & events) && now_us < deadline;) wait_until(deadline);
  return readiness(socket) & events;
}

// The server numbers its own connections downwards, and the simulator numbers the others upwards.
int socket(int domain, int type, int protocol) {
  static int last_id;
  if (domain != AF_INET) return fail(EAFNOSUPPORT);
  int fd = open_socket(NEW, --last_id);
  if (type & SOCK_NONBLOCK) fcntl(fd, F_SETFL, O_NONBLOCK);
  return fd;
}

int bind(int fd, const struct sockaddr *address, socklen_t length) { return 0; }
int shutdown(int fd, int how) { return 0; }

int listen(int fd, int backlog) {
  sockets[fd].state = LISTENING;
  return 0;
}

int setsockopt(int fd, int level, int option, const void *value, socklen_t length) {
  const struct timeval *timeout = value;
  if (!is_socket(fd)) return fail(ENOTSOCK);
  if (level == SOL_SOCKET && option == SO_RCVTIMEO) sockets[fd].read_timeout_us = timeout->tv_sec * SECOND_US + timeout->tv_usec;
  return 0;
}

int getsockopt(int fd, int level, int option, void *value, socklen_t *length) {
  if (!is_socket(fd) || level != SOL_SOCKET || option != SO_ERROR) return fail(ENOPROTOOPT);
  *(int *)value = sockets[fd].error;
  return 0;
}

int getpeername(int fd, struct sockaddr *address, socklen_t *length) {
  if (!is_socket(fd)) return fail(ENOTSOCK);
  int port = sockets[fd].port ?: 1024 + abs(sockets[fd].id) % 50000;
  *(struct sockaddr_in *)address = (struct sockaddr_in){AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}};
  *length = sizeof(struct sockaddr_in);
  return 0;
}

int getsockname(int fd, struct sockaddr *address, socklen_t *length) { return getpeername(fd, address, length); }

int accept4(int listener, struct sockaddr *address, socklen_t *length, int flags) {
  int fd = oldest_unaccepted();
  if (fd < 0) return fail(EAGAIN);
  sockets[fd].state = CONNECTED;
  if (flags & SOCK_NONBLOCK) fcntl(fd, F_SETFL, O_NONBLOCK);
  getpeername(fd, address, length);
  return fd;
}

int accept(int listener, struct sockaddr *address, socklen_t *length) { return accept4(listener, address, length, 0); }

int connect(int fd, const struct sockaddr *address, socklen_t length) {
  Socket *socket = &sockets[fd];
  if (socket->state != NEW) return fail(socket->error ?: socket->state == CONNECTED ? EISCONN : EALREADY);
  socket->state = CONNECTING;
  socket->port = ntohs(((struct sockaddr_in *)address)->sin_port);
  put_frame(FRAME_CONNECT, socket->id, &socket->port, sizeof socket->port);
  return fail(EINPROGRESS);
}

ssize_t read(int fd, void *target, size_t length) {
  if (!is_socket(fd)) return syscall(SYS_read, fd, target, length);
  Socket *socket = &sockets[fd];
  Queue *unread = &socket->unread;
  if (!(readiness(socket) & POLLIN) && !(fcntl(fd, F_GETFL) & O_NONBLOCK))
    await_readiness(socket, POLLIN, socket->read_timeout_us ?: 3600LL * SECOND_US);
  if (unread->start == unread->end) return socket->has_ended ? 0 : fail(socket->error ?: EAGAIN);
  if (length > unread->end - unread->start) length = unread->end - unread->start;
  memcpy(target, unread->bytes + unread->start, length);
  unread->start += length;
  clock_reads = 0;
  return length;
}

ssize_t writev(int fd, const struct iovec *parts, int count) {
  if (!is_socket(fd)) return syscall(SYS_writev, fd, parts, count);
  if (sockets[fd].error || sockets[fd].state != CONNECTED) return fail(sockets[fd].error ?: EAGAIN);
  Header header = {FRAME_DATA, sockets[fd].id, 0};
  for (int index = 0; index < count; index++) header.length += parts[index].iov_len;
  append(&output, &header, sizeof header);
  for (int index = 0; index < count; index++) append(&output, parts[index].iov_base, parts[index].iov_len);
  return header.length;
}

ssize_t write(int fd, const void *bytes, size_t length) { return writev(fd, &(struct iovec){(void *)bytes, length}, 1); }
ssize_t send(int fd, const void *bytes, size_t length, int flags) { return write(fd, bytes, length); }
ssize_t recv(int fd, void *target, size_t length, int flags) { return read(fd, target, length); }
ssize_t __read_chk(int fd, void *target, size_t length, size_t capacity) { return read(fd, target, length); }

int close(int fd) {
  if (is_socket(fd)) {
    Socket *socket = &sockets[fd];
    put_frame(socket->unread.start < socket->unread.end ? FRAME_RESET : FRAME_END, socket->id, "", 0);
    free(socket->unread.bytes);
    *socket = (Socket){UNUSED};
  }
  return syscall(SYS_close, fd);
}

int poll(struct pollfd *fds, nfds_t count, int ms) {
  if (count != 1 || !is_socket(fds->fd)) return REAL(poll)(fds, count, ms);
  fds->revents = await_readiness(&sockets[fds->fd], fds->events, ms * 1000LL);
  return fds->revents != 0;
}

int epoll_ctl(int epoll, int operation, int fd, struct epoll_event *event) {
  if (!is_socket(fd)) return syscall(SYS_epoll_ctl, epoll, operation, fd, event);
  sockets[fd].interest = operation == EPOLL_CTL_DEL ? 0 : event->events;
  return 0;
}

static int ready_events(int epoll, struct epoll_event *events, int capacity) {
  run_threads();
  // Only a background thread writes to the server's real pipes.
  int count = have_threads_run ? epoll_pwait(epoll, events, capacity, 0, NULL) : 0;
  have_threads_run = count > 0;
  // The kernel promises no order, so the first socket changes with the time.
  for (int index = 0; index < fd_limit && count < capacity; index++) {
    int fd = (index + now_us) % fd_limit, ready = sockets[fd].interest ? sockets[fd].interest & readiness(&sockets[fd]) : 0;
    if (ready) events[count++] = (struct epoll_event){ready, {.fd = fd}};
  }
  return count;
}

int epoll_wait(int epoll, struct epoll_event *events, int capacity, int ms) {
  int count = ready_events(epoll, events, capacity);
  if (count > 0) return count;
  if (ms != 0) clock_reads = 0;
  wait_until(now_us + (ms < 0 ? SECOND_US : ms * 1000LL));
  return ready_events(epoll, events, capacity);
}
`

/** Whatever else could make two runs differ. */
const MACHINE = `
// These ids are above the kernel's limit, so they name no real process.
static pid_t own_pid = 5000000, last_child_pid = 5000000;
static int child_status = -1;

pid_t getpid(void) { return own_pid; }
int kill(pid_t pid, int signal) { return pid == own_pid ? raise(signal) : 0; }

// A child runs to its end at once, so a snapshot takes no time.
pid_t fork(void) {
  pid_t real_pid = REAL(fork)();
  if (real_pid < 0) abort();
  last_child_pid++;
  if (real_pid > 0) return wait4(real_pid, &child_status, 0, NULL) < 0 ? -1 : last_child_pid;
  is_forked = 1;
  own_pid = last_child_pid;
  return 0;
}

pid_t waitpid(pid_t pid, int *status, int options) {
  if (child_status < 0) return fail(ECHILD);
  *status = child_status;
  child_status = -1;
  return last_child_pid;
}

int fsync(int fd) { return 0; }
int fdatasync(int fd) { return 0; }
char *getcwd(char *path, size_t capacity) { return strcpy(path, "."); }

int getrusage(__rusage_who_t who, struct rusage *usage) {
  memset(usage, 0, sizeof *usage);
  return 0;
}

// A server refreshes the allocator's statistics ten times a second, and no check reads them.
int mallctl(const char *name, void *old, size_t *old_length, void *new, size_t new_length) {
  static __typeof__(&mallctl) real;
  if (!real) real = REAL(mallctl);
  return strcmp(name, "epoch") ? real(name, old, old_length, new, new_length) : 0;
}

void srandom(unsigned ignored) { REAL(srandom)(seed); }
void srand(unsigned ignored) { srandom(seed); }

// Without /proc/cpuinfo, a server does not use the processor's own clock.
static int describes_machine(const char *path) { return !strncmp(path, "/proc/", 6) || !strncmp(path, "/sys/", 5); }

FILE *fopen(const char *path, const char *mode) {
  static unsigned entropy[256];
  if (strcmp(path, "/dev/urandom")) return REAL(fopen)(describes_machine(path) ? "" : path, mode);
  entropy[0] = seed;
  return fmemopen(entropy, sizeof entropy, mode);
}

FILE *fopen64(const char *path, const char *mode) { return fopen(path, mode); }

int open64(const char *path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  int mode = flags & O_CREAT ? va_arg(rest, int) : 0;
  va_end(rest);
  return describes_machine(path) ? fail(ENOENT) : openat(AT_FDCWD, path, flags, mode);
}

// Redis orders the clients with equal timeouts by their addresses, so the allocator's memory must not be placed at random.
void *mmap(void *address, size_t length, int protection, int flags, int fd, off_t offset) {
  static char *next = (char *)0x2000000000;
  const size_t alignment = 1 << 21;
  if (!address && fd < 0) {
    address = next;
    next += (length + alignment - 1) / alignment * alignment;
  }
  return (void *)syscall(SYS_mmap, address, length, protection, flags, fd, offset);
}
`

/** Runs an unmodified server in turns with the simulator, on its clock and network. The server opens no real socket. */
export const SHIM: Preload = {
  purpose: 'the simulation',
  source: [PRELUDE, TURNS, THREADS, CLOCK, SOCKETS, MACHINE].join(''),
}
