extension ProxyScript {
    static let certificates = #"""
        # The check of a carrier's certificate, and the renewal of the proxy's own.
        #
        # The processes of Kamailio 5.6 share OpenSSL's error state, and crash if two use it at once. So only one worker
        # makes handshakes and loads certificates. The others pass it that work through the TCP socket TLS_WORKER.
        #
        # Kamailio 5.6 checks only the chain, and shows a certificate only with a received message. So a connection
        # first carries a request that reveals nothing, and OpenSSL's program then compares the name.

        # CONNECTION|ADDRESS:PORT, by the HOST:PORT|DOMAIN that it is verified for.
        modparam("htable", "htable", "verified=>size=6;autoexpire=86400")
        # The checks in progress by the same key, and under dropped/KEY the requests that have come meanwhile.
        modparam("htable", "htable", "verifying=>size=6;autoexpire=2")

        # Changes $var(hop) to the address of a verified connection. Without one it drops the request, which Asterisk
        # repeats for 8 seconds.
        route[USE_VERIFIED_CONNECTION] {
        #!ifdef HAS_TLS
            $var(domain) = $(var(way){param.value,domain});
            $var(target_key) = $var(hop) + "|" + $var(domain);
            if ($(var(way){param.value,check}) == "yes") {
                route(THROUGH_TLS_WORKER);
                $avp(unverified) = $var(target_key);
                if (!is_ip("$rd")) {
                    $xavp(tls=>server_name) = $rd;
                } else if ($var(domain) != "" && !is_ip("$var(domain)")) {
                    $xavp(tls=>server_name) = $var(domain);
                }
                return;
            }
            if ($sht(verified=>$var(target_key)) != $null) {
                $var(known) = $sht(verified=>$var(target_key));
                $var(connection) = $(var(known){s.select,0,|}{s.int});
                if (tcp_conid_alive("$var(connection)")) {
                    $avp(verified) = $var(target_key);
                    $var(hop) = $(var(known){s.select,1,|});
                    tcp_set_otcpid("$var(connection)");
                    tcp_set_otcpid_flag("1");
                    set_forward_no_connect();
                    return;
                }
            }
            if ($sht(verifying=>$var(target_key)) == $null) {
                $sht(verifying=>$var(target_key)) = 1;
                $sht(verifying=>dropped/$var(target_key)) = 1;
                $var(method) = "OPTIONS";
            } else {
                # Asterisk's fourth attempt comes within a second. A peer that ignores OPTIONS still refuses a stray BYE.
                if ($shtinc(verifying=>dropped/$var(target_key)) != 4) exit;
                $var(method) = "BYE";
            }
            $var(target) = $var(hop);
            $var(receiver) = OWN_INNER;
            $var(headers) = "Route: <sip:" + OWN_INNER + ";lr;tandem=" + $sht(machines=>key)
                + ";machine=" + $avp(machine) + ";peer=verified;over=tls;check=yes";
            if ($var(domain) != "") $var(headers) = $var(headers) + ";domain=" + $var(domain);
            $var(headers) = $var(headers) + ">\r\n";
            route(SEND_OWN);
        #!else
            if (!is_method("OPTIONS|ACK")) sl_send_reply("503", OWN_REASON);
        #!endif
            exit;
        }

        # Passes a request that may need a new connection to the TLS worker, and returns only in that.
        route[THROUGH_TLS_WORKER] {
        #!ifdef HAS_TLS
            if ($Rn == "worker") return;
            route(CACHE_HOP);
            $du = "sip:" + TLS_WORKER;
            $fs = "tcp:" + OWN_INNER;
            if (!t_relay() && !is_method("ACK")) send_reply("503", OWN_REASON);
            exit;
        #!endif
            return;
        }

        # Fills the caches for the name in $var(hop), so that a slow DNS server stalls no other peer's TLS.
        route[CACHE_HOP] {
            $var(address) = $(var(hop){s.select,0,:});
            if (!($var(address) =~ "^[A-Za-z0-9.-]+$") || is_ip("$var(address)")) return;
            if ($var(address) == $var(hop)) {
                jsonrpc_exec(
                    '{"jsonrpc": "2.0", "id": 1, "method": "dns.lookup", "params": ["SRV", "_sips._tcp.$var(hop)"]}');
            }
            jsonrpc_exec('{"jsonrpc": "2.0", "id": 1, "method": "dns.lookup", "params": ["A", "$var(address)"]}');
        #!ifdef BEHIND_NAT
            route(ADDRESS_OF_HOST);
        #!endif
        }

        # Wakes the TLS worker after the files have changed.
        route[FOLLOW_CERTIFICATE] {
        #!ifdef HAS_TLS
            if ($sht(state=>certificate) == $null) $sht(state=>certificate) = $sht(machines=>certificate);
            if ($sht(state=>certificate) == $sht(machines=>certificate)) return;
            $var(method) = "OPTIONS";
            $var(target) = OWN_INNER;
            $var(receiver) = TLS_WORKER;
            $var(headers) = "";
            route(SEND_OWN);
        #!endif
            return;
        }

        route[RENEW_CERTIFICATE] {
            if ($sht(state=>certificate) == $null || $sht(state=>certificate) == $sht(machines=>certificate)) return;
            $sht(state=>certificate) = $sht(machines=>certificate);
            jsonrpc_exec('{"jsonrpc": "2.0", "id": 1, "method": "tls.reload"}');
        }

        route[CHECK_CERTIFICATE] {
        #!ifdef HAS_TLS
            if ($proto != "tls") return;
            $var(uri) = "sip:" + $(avp(unverified){s.select,0,|});
            $var(name) = $(var(uri){uri.host}{s.unbracket});
            $var(file) = RUN_FOLDER + "peer-" + $pp + ".pem";
            if (is_peer_verified() && file_write("$var(file)", "$tls_peer_raw_cert")) {
                route(ACCEPT_NAME);
                $var(name) = $(avp(unverified){s.select,1,|});
                if ($var(is_accepted) == 0) route(ACCEPT_NAME);
                if ($var(is_accepted) == 1) return;
            }
            xwarn("The certificate of $siz:$sp is not valid for $avp(unverified)\n");
            # The carrier may get a new certificate.
            tcp_close_connection();
        #!endif
            return;
        }

        # Records the connection as verified if the certificate in $var(file) has $var(name), and sets the flag.
        route[ACCEPT_NAME] {
            $var(is_accepted) = 0;
        #!ifdef HAS_TLS
            # The name becomes part of a command, and can come from a peer's Record-Route.
            if (!($var(name) =~ "^[A-Za-z0-9:][A-Za-z0-9.:-]*$")) return;
            $var(option) = "-checkhost";
            if (is_ip("$var(name)")) $var(option) = "-checkip";
            $var(command) = "openssl x509 -noout -in '" + $var(file) + "' " + $var(option) + " " + $var(name)
                + " | grep -q ' does match '";
            if (!exec_cmd("$var(command)")) return;
            $sht(verified=>$avp(unverified)) = "" + $conid + "|" + $siz + ":" + $sp;
            $var(is_accepted) = 1;
        #!endif
            return;
        }
        """#
}
