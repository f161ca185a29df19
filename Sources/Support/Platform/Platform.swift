// Re-exports the system modules that the program needs. FoundationEssentials is preferred because full Foundation includes ICU's locale
// data, which would make up most of a statically linked binary.
#if canImport(FoundationEssentials)
  @_exported import FoundationEssentials
#else
  @_exported import Foundation
#endif
#if canImport(Glibc)
  @_exported import Glibc
#elseif canImport(Musl)
  @_exported import Musl
#endif
