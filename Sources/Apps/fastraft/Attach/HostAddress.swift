import ArgumentParser
import Platform

/// A resolved host and port.
struct HostAddress {
  /// The address as the user wrote it, such as `127.0.0.1:7201`.
  let text: String
  /// The host's socket addresses, in the order to try them.
  let places: [Place]

  /// A socket address.
  struct Place {
    var family: Int32
    var bytes: [UInt8]
  }

  /// Parses and resolves `host:port`.
  ///
  /// - Throws: ``Failure`` if the address is malformed or the host is unknown.
  init(_ text: String) throws {
    self.text = text
    guard let colon = text.lastIndex(of: ":"), colon > text.startIndex, let port = UInt16(text[text.index(after: colon)...]), port > 0
    else {
      throw Failure(message: "expected an address such as 127.0.0.1:7201, found \"\(text)\"", status: 64)
    }
    var host = String(text[..<colon])
    if host.hasPrefix("[") && host.hasSuffix("]") { host = String(host.dropFirst().dropLast()) }
    places = try Self.places(of: host, port: port)
  }

  private static func places(of host: String, port: UInt16) throws -> [Place] {
    var wanted = addrinfo()
    var found = UnsafeMutablePointer<addrinfo>?.none
    wanted.ai_socktype = StreamSocket.kind
    let status = getaddrinfo(host, "\(port)", &wanted, &found)
    guard status == 0 else { throw Failure.unusable("\(host): \(String(cString: gai_strerror(status)))") }
    defer { freeaddrinfo(found) }
    var places: [Place] = []
    var next = found
    while let info = next?.pointee {
      let bytes = UnsafeRawBufferPointer(start: info.ai_addr, count: Int(info.ai_addrlen))
      places.append(Place(family: info.ai_family, bytes: Array(bytes)))
      next = info.ai_next
    }
    return places
  }
}
