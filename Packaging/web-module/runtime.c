// What Embedded Swift's runtime needs beyond the allocator and the string functions of wasi-libc. The page supplies only putchar.
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

__attribute__((import_module("env"), import_name("putchar"))) int page_putchar(int byte);

int putchar(int byte) { return page_putchar(byte); }

// Only the seeds of Set and Dictionary are random, and their order never affects behaviour.
void arc4random_buf(void *bytes, size_t count) { memset(bytes, 0x5a, count); }

uintptr_t __stack_chk_guard = 0x5afe57ac;

void __stack_chk_fail(void) { __builtin_trap(); }

const char *_swift_stdlib_strtod_clocale(const char *text, double *result) {
  char *end;
  *result = strtod(text, &end);
  return end;
}
