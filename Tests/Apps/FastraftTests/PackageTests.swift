import Foundation
import TestSupport
import Testing

/// Tests the scripts in Packaging. Small wrappers replace the release binaries, so binary size and linked libraries are not checked here.
@Suite("Installation", .ownThread) struct PackageTests {
  private static let packaging = SourceTree.root.appending(path: "Packaging").path
  private static func has(_ tool: String) -> Bool { FileManager.default.isExecutableFile(atPath: "/usr/bin/\(tool)") }

  private let files: TemporaryFiles

  init() throws {
    files = try TemporaryFiles()
    try files.write("#!/bin/sh\nexec '\(Fastraft.path)' \"$@\"\n", to: "fastraft")
    try files.write("#!/bin/sh\necho \"node $*\"\n", to: "fastraft-node")
    for name in ["fastraft", "fastraft-node"] {
      try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: files.file(name).path)
    }
  }

  private func run(_ program: String, _ arguments: [String], _ environment: [String: String] = [:]) throws -> Invocation.Result {
    let own = files.directory.path
    let variables = ["PATH": "/usr/bin:/bin", "SWIFT_BACKTRACE": "enable=no", "HOME": own, "OUT": own].merging(environment) { $1 }
    let path = program.hasPrefix("/") ? program : "\(Self.packaging)/\(program)"
    return try Invocation(program: path, arguments: arguments, environment: variables, directory: files.directory).run()
  }

  private func contents(of root: String) throws -> Set<String> {
    Set(try FileManager.default.subpathsOfDirectory(atPath: root).filter { FileManager.default.contents(atPath: "\(root)/\($0)") != nil })
  }

  private func expectedContents(zsh: String, manual: String) -> Set<String> {
    let programs: [String] = ["fastraft", "fastraft-node"].flatMap { (name: String) -> [String] in
      [
        "bin/\(name)", "share/bash-completion/completions/\(name)", "share/fish/vendor_completions.d/\(name).fish",
        "share/zsh/\(zsh)/_\(name)", "share/man/man1/\(name).\(manual)",
      ]
    }
    let themes: [String] = ["colorblind", "dark", "high-contrast", "light", "mono"].map { "themes/\($0).toml" }
    let others: [String] = ["copyright", "examples/fastraft-node.service", "examples/make-certificates", "examples/node.env"]
    return Set(programs + (themes + others).map { "share/doc/fastraft/\($0)" })
  }

  @Test(
    "install puts both programs, their manual pages and their completions under the prefix",
    arguments: Sample.take(1, of: [([], ".local"), (["--prefix", "a b/"], "a b"), (["--prefix=~/x"], "x")] as [([String], String)]))
  func install(options: [String], prefix: String) throws {
    let result = try run("install", options + ["--from", "."])
    #expect(result.status == 0 && result.errors == "" && result.output.contains("not in your PATH"))
    let root = files.file(prefix).path
    #expect(try contents(of: root) == expectedContents(zsh: "site-functions", manual: "1"))
    #expect(try String(contentsOfFile: "\(root)/share/man/man1/fastraft.1", encoding: .utf8) == Fastraft.run(["manual"]).output)
    #expect(try run("\(root)/bin/fastraft-node", ["--id", "1"]).output == "node --id 1\n")
  }

  @Test("install --no-server needs no fastraft-node, and installs none of its files", .fullRunOnly) func withoutServer() throws {
    try FileManager.default.removeItem(at: files.file("fastraft-node"))
    let result = try run("install", ["--no-server", "--from", "."])
    #expect(result.status == 0, "\(result.errors)")
    let expected = expectedContents(zsh: "site-functions", manual: "1").filter { !$0.contains("fastraft-node") && !$0.contains("examples") }
    #expect(try contents(of: files.file(".local").path) == expected)
  }

  @Test(
    "The Debian package contains both programs and names its dependencies", .fullRunOnly,
    .enabled(if: has("dpkg-deb"), "dpkg-deb is not installed"))
  func debianPackage() throws {
    let made = try run("make-deb", [files.file("fastraft").path], ["DEPENDS": "libc6, libncursesw6"])
    #expect(made.errors == "")
    let package = try #require(made.output.split(separator: "\n").last.map(String.init))

    let fields = try run("/usr/bin/dpkg-deb", ["-f", package]).output.split(separator: "\n")
    let version = try #require(try Fastraft.run(["--version"]).output.split(separator: " ").dropFirst().first)
    for field in ["Package: fastraft", "Version: \(version)", "Depends: libc6, libncursesw6"] { #expect(fields.contains(field[...])) }

    #expect(try run("/usr/bin/dpkg-deb", ["-x", package, "root"]).status == 0)
    let root = files.file("root/usr").path
    let debian = ["share/doc/fastraft/changelog.gz", "share/doc/fastraft/NEWS.gz"]
    #expect(try contents(of: root) == expectedContents(zsh: "vendor-completions", manual: "1.gz").union(debian))
    #expect(try run(root + "/bin/fastraft", ["--version"]).output == Fastraft.run(["--version"]).output)
    #expect(try run("/usr/bin/gzip", ["-dc", root + "/share/man/man1/fastraft.1.gz"]).output == Fastraft.run(["manual"]).output)
  }

  @Test("Certificates pass strict X.509 verification", .enabled(if: has("dpkg-deb") && has("openssl"), "Debian's openssl is not installed"))
  func certificates() throws {
    #expect(try run("examples/make-certificates", ["keys", "1=10.0.0.1,one.example", "client"]).status == 0)
    // A second call reuses the existing certificate authority.
    #expect(try run("examples/make-certificates", ["keys", "12=::1"]).status == 0)
    let verify = ["verify", "-x509_strict", "-CAfile", "keys/authority.pem", "-purpose"]
    for check in [
      ["sslserver", "-verify_ip", "10.0.0.1", "-verify_hostname", "one.example", "keys/1.pem"],
      ["sslclient", "keys/1.pem", "keys/12.pem", "keys/client.pem"],
    ] {
      let result = try run("/usr/bin/openssl", verify + check)
      #expect(result.status == 0, "\(result.errors)")
    }
    #expect(try run("/usr/bin/openssl", verify + ["sslserver", "keys/client.pem"]).status != 0)
    #expect(try run("examples/make-certificates", ["keys", "1=10.0.0.1"]).errors.contains("1.key already exists"))
  }

  @Test(
    "A mistake gets a one-line error before anything is built",
    arguments: [
      (["make-deb", "/nowhere"], "/nowhere is missing; build it with Packaging/build-release"),
      (["install", "--prefix"], "--prefix needs a directory"),
      (["install", "--prefix", "/dev/null/x"], "cannot write to /dev/null/x/bin; choose another --prefix"),
      (["install", "--from", "/nowhere"], "/nowhere/fastraft is missing; build it with Packaging/build-release"),
      (["install", "--fast"], "unknown option --fast; expected --prefix DIR, --no-server, --no-tls or --from DIR"),
      (["install", "--no-server", "--no-tls"], "--no-tls applies to fastraft-node, and --no-server leaves it out"),
    ])
  func mistakes(command: [String], message: String) throws {
    let result = try run(command[0], Array(command.dropFirst()))
    #expect(result.status == 2 && result.errors == "\(command[0]): \(message)\n")
  }
}
