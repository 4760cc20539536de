import AppCore
import Foundation
import PhoneAudio

/// The folder that Tandem shares with Asterisk, which runs as `asterisk -f -C FOLDER/etc/asterisk.conf`.
package struct AsteriskFolder: Sendable {
    package enum Part: String, CaseIterable {
        case etc, run, log, lib, music, sounds, calls, unreadable
        case recordings = "spool/recording"
    }

    /// The included files that change while Asterisk runs, and the modules that read them.
    package enum Include: String, CaseIterable {
        case endpoints = "res_pjsip"
        case music = "res_musiconhold"

        var file: String { "tandem-\(self).conf" }
    }

    package static let defaultMusic = "default"
    package static let ringing = "ringing"
    /// The dial plan's context for all endpoints.
    package static let context = "tandem"
    /// The context that listens to an answered call. Its extension `answer` returns the call to the application with
    /// the result of the machine detection, and `pause` returns it after a machine's greeting.
    package static let listeningContext = "tandem-listen"
    /// The context that runs as a trunk's outgoing call ends, and copies the last SIP response into the variable.
    static let endedContext = "tandem-ended"
    static let responseVariable = "TANDEM_RESPONSE"
    static let modules = """
        res_timing_timerfd res_pjproject res_sorcery_config res_sorcery_memory res_sorcery_astdb res_pjsip \
        res_rtp_asterisk res_rtp_multicast res_srtp res_http_websocket res_websocket_client res_musiconhold res_stasis \
        res_ari res_pjsip_session res_pjsip_pubsub res_pjsip_sdp_rtp res_pjsip_registrar \
        res_pjsip_authenticator_digest \
        res_pjsip_outbound_authenticator_digest res_pjsip_outbound_registration res_pjsip_endpoint_identifier_user \
        res_pjsip_endpoint_identifier_ip res_pjsip_caller_id res_pjsip_nat res_pjsip_dtmf_info res_stasis_answer \
        res_stasis_playback res_stasis_recording res_stasis_snoop res_ari_model res_ari_events res_ari_channels \
        res_ari_bridges res_ari_playbacks res_ari_recordings res_ari_endpoints res_ari_asterisk res_ari_applications \
        chan_pjsip chan_rtp chan_websocket app_stasis bridge_simple bridge_softmix format_sln format_pcm pbx_config \
        codec_ulaw codec_alaw codec_a_mu codec_g722 codec_resample func_channel app_amd app_waitforsilence \
        res_pjsip_header_funcs chan_bridge_media res_hep res_hep_pjsip \
        app_stack func_hangupcause func_callerid res_pjsip_refer res_pjsip_acl res_security_log
        """.split(separator: " ").map { "\($0).so" }

    package let settings: Settings.Voice

    package init(_ settings: Settings.Voice) { self.settings = settings }

    package func path(_ part: Part, _ name: String = "") -> String { "\(settings.directory)/\(part.rawValue)/\(name)" }

    package func names(in part: Part, _ subfolder: String = "") -> [String] {
        (try? FileManager.default.contentsOfDirectory(atPath: path(part, subfolder))) ?? []
    }

    package func read(_ part: Part, _ name: String) -> [UInt8]? {
        FileManager.default.contents(atPath: path(part, name)).map(Array.init)
    }

    package func write(_ bytes: some Sequence<UInt8>, to part: Part, _ name: String) throws {
        try Data(bytes).write(to: URL(filePath: path(part, name)), options: .atomic)
    }

    package func remove(_ part: Part, _ name: String) { unlink(path(part, name)) }

    /// Returns whether the file has changed.
    package func update(_ include: Include, to text: String) throws -> Bool {
        guard read(.etc, include.file) != Array(text.utf8) else { return false }
        try write(text.utf8, to: .etc, include.file)
        return true
    }

    /// Returns the section that makes a sound file, named without its extension, a class of music.
    package static func musicClass(_ name: String, sound: String) -> String {
        "[\(name)]\nmode=playlist\nentry=\(sound)\n"
    }

    /// Creates the folder and Asterisk's configuration, and returns the password of ARI.
    @discardableResult
    package func prepare() throws -> String {
        do {
            for part in Part.allCases {
                try FileManager.default.createDirectory(
                    atPath: path(part), withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
            }
            let password = read(.etc, "ari.secret").map { String(decoding: $0, as: UTF8.self) } ?? Signer.randomID()
            try write(password.utf8, to: .etc, "ari.secret")
            for (name, text) in files(password: password) {
                try write((text + "\n").utf8, to: .etc, name + ".conf")
            }
            try SecurityLog(self).prepare()
            try ProxyFolder(self)?.prepare()
            for include in Include.allCases where read(.etc, include.file) == nil {
                try write([], to: .etc, include.file)
            }
            try write(WAV.bytes(of: Tones.music), to: .music, "\(Self.defaultMusic).sln")
            try write(WAV.bytes(of: Tones.ringing), to: .music, "\(Self.ringing).sln")
            try write(WAV.bytes(of: Tones.beep), to: .music, "beep.sln")
            try write(WAV.bytes(of: Tones.waiting), to: .music, "waiting.sln")
            try write([UInt8](repeating: 0, count: 2 * WAV.rate * 20), to: .music, "silence.sln")
            return password
        } catch let error as StartupError {
            throw error
        } catch {
            throw StartupError("voice.directory (\(settings.directory)) cannot be written: \(error)")
        }
    }

    private func files(password: String) -> [(String, String)] {
        let music = [Self.defaultMusic, Self.ringing].map { Self.musicClass($0, sound: path(.music, $0)) }
        let unused = "stasis ccss cel features udptl pjproject websocket_client chan_websocket manager"
        let loads: String = Self.modules.map { "load=\($0)\n" }.joined()
        let empty: [(String, String)] = unused.split(separator: " ").map { (String($0), "") }
        let variables = ([Self.responseVariable] + RTPStatistics.variables).joined(separator: ",")
        let configured: [(String, String)] = [
            ("asterisk", directories), ("pjsip", sipConfiguration()), ("extensions", dialPlan),
            ("cdr", "[general]\nenable=no"),
            ("amd", Self.machineDetection), ("hep", "[general]\ncapture_address=127.0.0.1:\(settings.ariPort)"),
            ("modules", "[modules]\nautoload=no\n\(loads)"),
            ("http", "[general]\nenabled=yes\nbindaddr=127.0.0.1\nbindport=\(settings.ariPort)\nsessionlimit=10000"),
            (
                "ari",
                "[general]\nenabled=yes\nwebsocket_write_timeout=5000\nchannelvars=\(variables)\n"
                    + "[tandem]\ntype=user\npassword=\(password)"
            ),
            ("rtp", "[general]\nrtpstart=\(settings.firstMediaPort)\nrtpend=\(settings.lastMediaPort)\nicesupport=no"),
            // The levels dtmf, verbose and debug would log callers' keys.
            ("logger", "[logfiles]\nconsole=warning,error\n\(SecurityLog.file)=[json]security"),
            (
                "indications",
                "[general]\ncountry=any\n[any]\ndescription=Any\nringcadence=1000,4000\nring=425/1000,0/4000"
            ),
            ("musiconhold", "\(music.joined())#include \(Include.music.file)"),
        ]
        return empty + configured
    }

    private var directories: String {
        """
        [directories]
        astetcdir=\(path(.etc))
        astmoddir=\(settings.modules)
        astdatadir=\(settings.data)
        astvarlibdir=\(path(.lib))
        astdbdir=\(path(.lib))
        astkeydir=\(path(.lib))
        astagidir=\(path(.lib))
        astcachedir=\(path(.lib))
        astspooldir=\(settings.directory)/spool
        astrundir=\(path(.run))
        astlogdir=\(path(.log))
        [options]
        nocolor=yes
        """
    }

    /// A person says a few words and then waits. Times are in milliseconds.
    private static let machineDetection = """
        [general]
        initial_silence=2000
        greeting=1800
        after_greeting_silence=700
        total_analysis_time=4000
        maximum_number_of_words=4
        """

    /// The third argument is 1 unless the call has arrived on the unencrypted port, whose address is empty for UDP on
    /// all interfaces. `CHANNEL(pjsip,secure)` would describe the contact, which behind a proxy is another hop.
    /// Tandem's own proxy names the transport, and adds two arguments: its key, and the time of its offer.
    private func arrival(at pattern: String) -> String {
        let port = ":\(settings.sip.port)"
        let direct =
            #"$["${CHANNEL(pjsip,local_addr)}" != "" & "${CHANNEL(pjsip,local_addr):-\#(port.count)}" != "\#(port)"]"#
        let proxied =
            #"$["${PJSIP_HEADER(read,Tandem-Transport)}" = "tls"],${PJSIP_HEADER(read,Tandem-Key)},"#
            + "${PJSIP_HEADER(read,Tandem-Offered)}"
        let origin = settings.proxy == nil ? direct : proxied
        return """
            exten => \(pattern),1,Stasis(\(ARIClient.application),inbound,${CHANNEL(endpoint)},\(origin))
             same => n,Hangup(42)
            """
    }

    /// A call that arrives while the applications are down is refused with 503, so that the carrier tries elsewhere.
    /// Besides numbers, carriers call an account's name, or no user at all, which Asterisk names `s`.
    private var dialPlan: String {
        """
        [\(Self.context)]
        \(["_[+0-9*]!", "_[a-zA-Z_].", "s"].map(arrival).joined(separator: "\n"))
        [\(Self.endedContext)]
        exten => s,1,GotoIf($["${HANGUPCAUSE_KEYS()}" = ""]?3)
         same => n,Set(\(Self.responseVariable)=${HANGUPCAUSE(${CHANNEL},tech)})
         same => n,Return()
        [\(Self.listeningContext)]
        exten => answer,1,AMD()
         same => n,Stasis(\(ARIClient.application),heard,${AMDSTATUS},${AMDCAUSE})
         same => n,Hangup()
        exten => pause,1,WaitForSilence(1200,1,45)
         same => n,Stasis(\(ARIClient.application),heard)
         same => n,Hangup()
        """
    }
}
