/// Why a ``RawNode`` could not be created. The public initializer throws the wrapped error; Embedded Swift needs a single error type.
package enum StartError: Error, Hashable, Sendable, CustomStringConvertible {
  case config(ConfigError)
  case raft(RaftError)

  package var description: String {
    switch self {
    case .config(let error): error.description
    case .raft(let error): error.description
    }
  }
}
