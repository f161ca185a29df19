/// The releases whose rules differ, oldest first. Each case also stands for the releases since the case before it.
package enum Release: UInt8, Hashable, Sendable, Comparable {
  case release5, release7, release8, release9, release10, release11, release12, release13
  /// The rules that ship.
  case current

  @inline(__always)
  package static func < (left: Release, right: Release) -> Bool { left.rawValue < right.rawValue }

  /// The version number, such as `0.10`.
  package var name: String {
    switch self {
    case .release5: "0.5"
    case .release7: "0.7"
    case .release8: "0.8"
    case .release9: "0.9"
    case .release10: "0.10"
    case .release11: "0.11"
    case .release12: "0.12"
    case .release13: "0.13"
    case .current: "0.14"
    }
  }
}
