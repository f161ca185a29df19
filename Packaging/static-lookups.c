// Linked into the single-file program. A static program that follows /etc/nsswitch.conf loads the machine's NSS modules, and can crash
// if they were built for another glibc. These sources are built into glibc 2.34 and later.
#include <nss.h>

__attribute__((constructor)) static void use_built_in_lookups(void) {
  __nss_configure_lookup("hosts", "files dns");
  __nss_configure_lookup("passwd", "files");
}
