#include "CChecksum.h"

#include <string.h>

#if defined(__x86_64__) && !defined(_WIN32)
#define TARGET __attribute__((target("sse4.2")))
#define IS_SUPPORTED __builtin_cpu_supports("sse4.2")
#define UPDATE_WORD __builtin_ia32_crc32di
#define UPDATE_BYTE __builtin_ia32_crc32qi
#elif defined(__aarch64__) && defined(__ARM_FEATURE_CRC32) && !defined(__ARM_BIG_ENDIAN)
#include <arm_acle.h>
#define TARGET
#define IS_SUPPORTED true
#define UPDATE_WORD __crc32cd
#define UPDATE_BYTE __crc32cb
#endif

#ifdef IS_SUPPORTED
TARGET static uint32_t update(uint32_t crc, const unsigned char *bytes, size_t count) {
  for (; count >= 8; bytes += 8, count -= 8) {
    uint64_t word;
    memcpy(&word, bytes, 8);
    crc = (uint32_t)UPDATE_WORD(crc, word);
  }
  for (; count > 0; bytes++, count--) crc = UPDATE_BYTE(crc, *bytes);
  return crc;
}
#endif

bool fastraft_crc32c_update(uint32_t *crc, const void *bytes, size_t count) {
#ifdef IS_SUPPORTED
  if (IS_SUPPORTED) {
    *crc = update(*crc, bytes, count);
    return true;
  }
#endif
  return false;
}
