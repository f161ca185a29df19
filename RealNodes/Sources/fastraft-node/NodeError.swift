import Platform
import Raft
import RaftServer
import RaftStorage

/// An error that ends the program, with a one-line message.
struct NodeError: Error, CustomStringConvertible {
  enum Status: Int32 {
    /// A restart may help, as with a port that is in use or a disk that is full.
    case temporary = 1
    /// An option is wrong (`EX_USAGE`).
    case badOption = 64
    /// The data is damaged or lost (`EX_DATAERR`).
    case badData = 65
  }

  let description: String
  let status: Status

  init(_ description: String, status: Status = .temporary) { (self.description, self.status) = (description, status) }

  /// Chooses the exit status for an error.
  ///
  /// - Parameters:
  ///   - error: the error.
  ///   - otherwise: the status for a kind of error that is not listed here.
  init(_ error: any Error, otherwise: Status = .temporary) {
    switch error {
    case let error as NodeError: self = error
    case let error as StartupError: self.init("\(error)", status: error.isCausedBySettings ? .badOption : .badData)
    case StorageError.failed(let cause as LogFileError): self.init(cause)
    case LogFileError.inUse, StorageError.failed: self.init("\(error)")
    case LogFileError.otherNode: self.init("\(error); check --id and --data", status: .badOption)
    case is LogFileError, is DataLossError: self.init("\(error)", status: .badData)
    case ServerError.invalidAddress, ServerError.unprotectedAddress, is ConfigError: self.init("\(error)", status: .badOption)
    case let error as SystemError:
      let isWrongPlace: Bool = [EACCES, EISDIR, ELOOP, ENAMETOOLONG, ENOTDIR].contains(error.number)
      self.init("\(error)", status: isWrongPlace ? .badOption : .temporary)
    default: self.init("\(error)", status: otherwise)
    }
  }

  /// The error for a directory that was created with the other setting of `--classic`.
  static func otherTrack(in directory: String, wasClassic: Bool) -> NodeError {
    let (found, remedy): (String, String) = wasClassic ? ("with", "add") : ("without", "remove")
    return NodeError("\(directory) was created \(found) --classic, which cannot change later; \(remedy) that flag", status: .badOption)
  }

  /// The error of the system call that has just failed on `path`.
  static func system(_ path: String) -> NodeError {
    let number: Int32 = errno
    let isWrongPlace: Bool = [EACCES, EEXIST, EISDIR, ELOOP, ENAMETOOLONG, ENOENT, ENOTDIR].contains(number)
    return NodeError("\(path): \(String(cString: strerror(number)))", status: isWrongPlace ? .badOption : .temporary)
  }
}
