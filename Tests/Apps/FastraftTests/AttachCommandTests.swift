import Testing

@Suite("fastraft attach without a node") struct AttachCommandTests {
  @Test("An invalid address is quoted in the error", arguments: ["7201", "host:", "host:0", "host:70000", ":7201"]) func addresses(
    address: String
  )
    throws
  {
    let result = try Fastraft.run(["attach", address, "--plain"])
    #expect(result.status == 64 && result.output.isEmpty)
    #expect(result.errors == "fastraft: expected an address such as 127.0.0.1:7201, found \"\(address)\"\n")
  }

  @Test("The error gives a reason for each address") func unreachable() throws {
    // Port 1 is privileged and normally unused, so both connections should fail.
    let result = try Fastraft.run(["attach", "127.0.0.1:1", "[::1]:1", "--plain"])
    #expect(result.status == 2 && result.output.isEmpty)
    #expect(result.errors.hasPrefix("fastraft: cannot observe any node: 127.0.0.1:1: Connection refused; [::1]:1: "), "\(result.errors)")
    #expect(result.errors.split(separator: "\n").count == 1)
  }
}
