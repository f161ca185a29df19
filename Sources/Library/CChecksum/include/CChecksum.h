#ifndef CCHECKSUM_H
#define CCHECKSUM_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/// Updates a running CRC-32C using the processor's CRC instruction. This is in C because Swift cannot select instructions at run time.
///
/// Returns false, and changes nothing, if the processor has no such instruction.
bool fastraft_crc32c_update(uint32_t *_Nonnull crc, const void *_Nullable bytes, size_t count);

#endif
