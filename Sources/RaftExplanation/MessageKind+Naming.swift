import Raft
import RaftSession

extension DefaultStringInterpolation {
  /// Renders `"\(kind)"` in the naming scheme that the user chose, in this module and in every module that imports it. Where text must not
  /// depend on that choice, use `MessageNames.etcd.name(of:)`.
  public mutating func appendInterpolation(_ kind: MessageKind) { appendLiteral(MessageNames.current.name(of: kind)) }
}
