import Raft

extension Directive {
  /// Reads a value as a truth value, in any of the spellings that etcd/raft's tests accept.
  func boolean(_ value: String, of key: String) throws(TranscriptError) -> Bool {
    do throws(GoNumber.Problem) { return try GoNumber.boolean(value) } catch {
      throw self.error("expected \(key)=true or \(key)=false" + but(value))
    }
  }

  /// Reads a value as the number of a node.
  func node(_ value: String, of key: String) throws(TranscriptError) -> NodeID { NodeID(try number(value, of: key) as UInt64) }

  /// Reads a value as a number; one of a type that has a sign may have one.
  func number<Number: FixedWidthInteger>(_ value: String, of key: String) throws(TranscriptError) -> Number {
    let isSign: (UInt8) -> Bool = { $0 == UInt8(ascii: "+") || $0 == UInt8(ascii: "-") }
    let digits = Number.isSigned && value.utf8.first.map(isSign) == true ? value.utf8.dropFirst() : value.utf8[...]
    guard digits.allSatisfy(GoNumber.isDigit), let number = Number(value) else {
      throw error("expected a number for \(key)" + but(value))
    }
    return number
  }

  /// What stands there instead, if anything does.
  private func but(_ value: String) -> String { value.isEmpty ? "" : ", not \(value)" }
}
