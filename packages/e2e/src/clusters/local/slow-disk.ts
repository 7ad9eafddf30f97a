import type { Preload } from './preload.js'

/**
 * Makes each background sync take 1.5 s. With `appendfsync everysec`, Redis keeps new writes in memory during a sync, so
 * a killed master's file is behind its replicas.
 */
export const SLOW_DISK: Preload = {
  purpose: 'a slow disk',
  source: `
#include <sys/syscall.h>
#include <unistd.h>

int fdatasync(int fd) {
  if (syscall(SYS_gettid) != getpid()) usleep(1500000);
  return syscall(SYS_fdatasync, fd);
}
`,
}
