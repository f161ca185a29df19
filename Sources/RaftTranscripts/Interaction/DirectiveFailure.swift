import Raft

/// Why a command failed.
enum DirectiveFailure: Error {
  /// The cluster rejected the command. The message becomes part of the output.
  case refused(String)
  /// The directive is malformed, which makes the whole transcript invalid.
  case malformed(TranscriptError)
}

/// Runs `body`, converting an error from the Raft core or storage into `DirectiveFailure.refused`.
func reportingErrors<Result>(_ body: () throws -> Result) throws(DirectiveFailure) -> Result {
  do {
    return try body()
  } catch let error as any (Error & CustomStringConvertible) {
    throw .refused(error.description)
  } catch {
    throw .refused(String(describing: error))
  }
}

/// Runs `body`, converting a parse error into `DirectiveFailure.malformed`.
func parsing<Result>(_ body: () throws(TranscriptError) -> Result) throws(DirectiveFailure) -> Result {
  do throws(TranscriptError) {
    return try body()
  } catch {
    throw .malformed(error)
  }
}
