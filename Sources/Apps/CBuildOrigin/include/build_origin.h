// The source revision of this build, if it was supplied through FASTRAFT_COMMIT.
#ifndef FASTRAFT_BUILD_ORIGIN_H
#define FASTRAFT_BUILD_ORIGIN_H

/// Returns the abbreviated commit hash, or an empty string if it is unknown.
const char *build_origin_commit(void);

#endif
