/// An invariant violation, described in one sentence that includes the conflicting values.
package struct BrokenInvariant: Error, Hashable, CustomStringConvertible {
  package let description: String
}

/// Throws `BrokenInvariant` unless `holds` is true.
@inline(__always)
func invariant(_ holds: Bool, _ problem: @autoclosure () -> String) throws(BrokenInvariant) {
  if !holds { throw BrokenInvariant(description: problem()) }
}
