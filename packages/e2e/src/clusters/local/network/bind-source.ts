import type { Preload } from '../preload.js'

/**
 * Makes a process connect to loopback addresses from `E2E_SOURCE_ADDRESS`. The network identifies a node by its source
 * address, and redis-cli has no option for one.
 */
export const BIND_SOURCE: Preload = {
  purpose: "hooks with network: 'proxied'",
  source: `
#include <arpa/inet.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

int connect(int fd, const struct sockaddr *to, socklen_t length) {
  const char *address = getenv("E2E_SOURCE_ADDRESS");
  if (address && to->sa_family == AF_INET && ntohl(((const struct sockaddr_in *)to)->sin_addr.s_addr) >> 24 == 127) {
    struct sockaddr_in source = {.sin_family = AF_INET, .sin_addr = {inet_addr(address)}};
    int on = 1;
    // Otherwise bind() could take the port of a server that is restarting.
    setsockopt(fd, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, &on, sizeof on);
    bind(fd, (struct sockaddr *)&source, sizeof source);
  }
  return syscall(SYS_connect, fd, to, length);
}
`,
}
