import Raft
import RaftSession

extension DefaultStringInterpolation {
  /// Interpolates a message kind using the names that the user chose (etcd/raft's or the Raft paper's). This also applies in every module
  /// that imports this one. For text that must not depend on that choice, use `MessageNames.etcd.name(of:)`.
  public mutating func appendInterpolation(_ kind: MessageKind) { appendLiteral(MessageNames.current.name(of: kind)) }
}

extension MessageKind {
  /// Names one message of this kind, such as `MsgApp #12`, or `the append` for an audience.
  func name(number: Int) -> String { MessageNames.current == .plain ? "the \(self)" : "\(self) #\(number)" }
}
