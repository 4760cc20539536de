import AppCore
import ChildProcesses
import Foundation
import PhoneAudio

/// Runs SoX and espeak-ng. Results are 16-bit samples at 8 kHz without a header.
enum AudioPrograms {
    private static let longestSeconds = 600
    private static let limits = ChildLimits(memory: 512 << 20, processorSeconds: 20, output: 256 << 20)
    private static let timeLimit = Duration.seconds(limits.processorSeconds)

    static func convert(_ file: [UInt8]) async throws -> [UInt8] {
        let signatures = ["RIFF": "wav", "fLaC": "flac", "OggS": "ogg", "ID3": "mp3"]
        let isFrame = file.count > 1 && file[0] == 0xFF && file[1] >= 0xE0
        guard let type = signatures.first(where: { file.starts(with: $0.key.utf8) })?.value ?? (isFrame ? "mp3" : nil)
        else {
            throw Problem(
                415, "unsupported-media-type", "The file has another type", "Send WAV, MP3, FLAC or Ogg Vorbis.")
        }
        let samples = try await run("sox", input: file) { input, output in
            ["-t", type, input, "-t", "raw", "-r", "\(WAV.rate)", "-c", "1", "-b", "16", "-e", "signed", "-D", output]
                + ["trim", "0", "\(longestSeconds + 1)"]
        }
        guard let samples, !samples.isEmpty else {
            throw Problem.malformed("The file starts like \(type.uppercased()), but has no audio that can be read.")
        }
        guard samples.count <= 2 * WAV.rate * longestSeconds else {
            throw Problem.tooLarge("The audio is longer than \(longestSeconds / 60) minutes.")
        }
        return samples
    }

    /// Uses the first of the voices that espeak-ng has.
    static func speak(_ text: String, voices: [String]) async throws -> [UInt8] {
        // A run that has taken all its time is not repeated with another voice.
        let deadline = ContinuousClock.now + timeLimit
        for voice in voices where .now < deadline {
            let wav = try await run("espeak-ng", input: Array(text.utf8)) {
                ["-v", voice, "-s", "160", "-f", $0, "-w", $1]
            }
            if let wav { return try await convert(wav) }
        }
        throw Problem.unavailable("espeak-ng has failed.")
    }

    static func path(of program: String) -> String? {
        ["/usr/bin/\(program)", "/usr/local/bin/\(program)"].first(where: FileManager.default.isExecutableFile)
    }

    /// Returns the output file; nil if the program fails.
    private static func run(
        _ program: String, input: [UInt8], arguments: (_ input: String, _ output: String) -> [String]
    ) async throws -> [UInt8]? {
        let files = FileManager.default
        guard let path = path(of: program) else {
            throw Problem.unavailable("\(program) is not installed on the server.")
        }
        let folder = files.temporaryDirectory.appending(path: "tandem-audio-\(Signer.randomID())")
        try files.createDirectory(at: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        let null = open("/dev/null", O_RDWR | O_CLOEXEC)
        defer {
            close(null)
            try? files.removeItem(at: folder)
        }
        try Data(input).write(to: folder.appending(path: "in"))
        let command = limits.confining([path] + arguments(folder.path + "/in", folder.path + "/out"))
        let status = await withTaskGroup(of: Int32.self) { group in
            group.addTask { await ChildProcess.run(command, inheriting: null, output: null) }
            group.addTask { (try? await Task.sleep(for: timeLimit)) == nil ? -1 : -2 }
            defer { group.cancelAll() }
            return await group.next()
        }
        return status == 0 ? files.contents(atPath: folder.path + "/out").map(Array.init) : nil
    }
}
