import Simulation
import TextFormats

extension EntryValue {
  /// A client's command begins with a request ID of this length.
  private static let requestIDByteCount: Int = 16
  /// A generation or an origin is a random number of up to twelve digits.
  private static let identityDigitCountMin: Int = 8

  /// What a real node proposes this entry for, if it is one of `RaftServer`'s own. Nil for a client's value.
  package var serversPurpose: String? {
    if self == .noop { return "an empty entry" }
    guard case .bytes(let bytes) = self, bytes.count < Self.requestIDByteCount else { return nil }
    var scanner = ScalarScanner(String(decoding: bytes, as: UTF8.self))
    let isRestored = scanner.take("g")
    if isRestored || scanner.take("o") {
      guard bytes.count > Self.identityDigitCountMin, UInt64(scanner.rest, radix: 16) != nil else { return nil }
      return isRestored ? "a new identity for the restored cluster" : "an identity for the cluster"
    }
    guard scanner.take("v"), let version = scanner.takeDigits(), scanner.take(" ") else { return nil }
    return UInt32(scanner.rest, radix: 16) == nil ? nil : "version \(version) of the state machine"
  }
}
