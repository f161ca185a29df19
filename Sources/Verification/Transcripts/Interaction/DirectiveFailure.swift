import Raft

/// Why a command failed.
enum DirectiveFailure: Error {
  /// The cluster rejected the command. The message becomes part of the output.
  case refused(String)
  /// The directive is malformed, which makes the whole transcript invalid.
  case malformed(TranscriptError)
}

/// Runs `body`, converting an error from the Raft core into `DirectiveFailure.refused`, in etcd/raft's words.
func reportingRaftErrors<Result>(_ body: () throws(RaftError) -> Result) throws(DirectiveFailure) -> Result {
  do throws(RaftError) {
    return try body()
  } catch {
    throw .refused(error.etcdDescription)
  }
}

/// Runs `body`, converting any other error into `DirectiveFailure.refused`.
func reportingErrors<Result, Failure: Error & CustomStringConvertible>(
  _ body: () throws(Failure) -> Result
) throws(DirectiveFailure) -> Result {
  do throws(Failure) {
    return try body()
  } catch {
    throw .refused(error.description)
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
