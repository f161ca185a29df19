import Raft

extension Directive {
  /// Parses a Boolean in any spelling that etcd/raft's tests accept.
  func boolean(_ value: String, of key: String) throws(TranscriptError) -> Bool {
    do throws(GoNumber.Problem) { return try GoNumber.boolean(value) } catch {
      throw self.error("expected \(key)=true or \(key)=false" + but(value))
    }
  }

  /// Parses a node ID.
  func node(_ value: String, of key: String) throws(TranscriptError) -> NodeID { NodeID(try number(value, of: key) as UInt64) }

  /// Parses an integer. A leading sign is allowed only for signed types.
  func number<Number: FixedWidthInteger>(_ value: String, of key: String) throws(TranscriptError) -> Number {
    let isSign: (UInt8) -> Bool = { $0 == UInt8(ascii: "+") || $0 == UInt8(ascii: "-") }
    let digits = Number.isSigned && value.utf8.first.map(isSign) == true ? value.utf8.dropFirst() : value.utf8[...]
    guard digits.allSatisfy(GoNumber.isDigit), let number = Number(value) else {
      throw error("expected a number for \(key)" + but(value))
    }
    return number
  }

  /// Returns the error message suffix that names the actual value, or an empty string if there is none.
  private func but(_ value: String) -> String { value.isEmpty ? "" : ", not \(value)" }
}
