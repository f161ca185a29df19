/// The handshake that an observer must send before the node streams anything. A stray connection, such as one from a browser, therefore
/// costs the node only a few bytes.
package enum ObserverHandshake {
  /// The handshake line, including its newline.
  package static let line = Array("fastraft observe 1\n".utf8)
}
