/**
 * The C source of a `getaddrinfo` for `LD_PRELOAD`. It resolves `127.a.b.c.test` to `127.a.b.c`, and calls the system's
 * function only with `AI_NUMERICHOST`, so that no name reaches a DNS server. A file with the host's name in the folder
 * `E2E_RESOLVER_RULES` holds the milliseconds for which the calling thread blocks, and 1 if the look-up then fails.
 */
export const RESOLVER_SOURCE: string = `
#define _GNU_SOURCE
#include <dlfcn.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

typedef int (*lookup)(const char *, const char *, const struct addrinfo *, struct addrinfo **);

static int fails_after_delay(const char *name) {
  const char *folder = getenv("E2E_RESOLVER_RULES");
  char path[4096];
  long ms = 0;
  int fails = 0;
  if (!folder) return 0;
  snprintf(path, sizeof path, "%s/%s", folder, name);
  FILE *rule = fopen(path, "re");
  if (!rule) return 0;
  if (fscanf(rule, "%ld %d", &ms, &fails) != 2) ms = 0;
  fclose(rule);
  struct timespec left = {ms / 1000, ms % 1000 * 1000000};
  while (nanosleep(&left, &left) != 0 && ms > 0) {}
  return fails;
}

int getaddrinfo(const char *name, const char *service, const struct addrinfo *hints, struct addrinfo **result) {
  struct addrinfo numeric = {0};
  char address[16];
  unsigned char b, c, d;
  int end = 0;
  if (hints) numeric = *hints;
  int takes_names = !(numeric.ai_flags & AI_NUMERICHOST);
  numeric.ai_flags = (numeric.ai_flags | AI_NUMERICHOST) & ~AI_ADDRCONFIG;
  if (name && takes_names && sscanf(name, "127.%hhu.%hhu.%hhu.test%n", &b, &c, &d, &end) == 3 && end > 0 && !name[end]) {
    if (fails_after_delay(name)) return EAI_AGAIN;
    snprintf(address, sizeof address, "127.%u.%u.%u", b, c, d);
    name = address;
  }
  return ((lookup)dlsym(RTLD_NEXT, "getaddrinfo"))(name, service, &numeric, result);
}
`
