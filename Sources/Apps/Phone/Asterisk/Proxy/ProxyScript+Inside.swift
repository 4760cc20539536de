extension ProxyScript {
    static let inside = #"""
        # Requests from the Asterisks and the other proxies. The parameters of their first Route are:
        #   tandem   the key that the voice machines share
        #   machine  the call's Asterisk
        #   peer     phone, trunk, or verified for a trunk whose certificate is checked
        #   domain   the trunk's name, which a certificate can have in place of that in a dialog's route
        #   over     the peer's transport
        #   hop      a trunk's outbound proxy
        #   line     the mark of a trunk's registration
        #   phone    the id of a desk phone
        #   flow     the address from which the peer has sent its part of the dialog

        # By host name. The system's resolver has no cache, and blocks.
        modparam("htable", "htable", "addresses=>size=6;autoexpire=300")
        # The connections on which trunks have registered, by the carrier's address. Its calls can need the same one.
        modparam("htable", "htable", "bindings=>size=6;autoexpire=700")
        # The server that has challenged a request, by its Call-ID. The carrier's others may not know the nonce.
        modparam("htable", "htable", "challengers=>size=10;autoexpire=10")

        route[INSIDE] {
            if (is_method("OPTIONS") && !is_present_hf("Route")) {
                sl_send_reply("200", "OK");
                exit;
            }
            $var(way) = "none";
            if (is_present_hf("Route")) $var(way) = $(hfl(Route)[0]{nameaddr.uri});
            if ($sht(machines=>host/$si) == $null || $(var(way){param.value,tandem}) != $sht(machines=>key)) {
                if (!is_method("ACK")) sl_send_reply("403", "Forbidden");
                exit;
            }
            if (is_method("PUBLISH|SUBSCRIBE") && !has_totag()) route(SHARED_PHONES);
            route(RESCUE);
            $avp(machine) = $(var(way){param.value,machine});
            $avp(over) = $(var(way){param.value,over});
            $var(peer) = $(var(way){param.value,peer});
            if (has_totag()) route(INSIDE_DIALOG); else route(INSIDE_NEW);
        }

        route[INSIDE_NEW] {
            if ($var(peer) == "phone") route(CALL_PHONE);
            $var(hop) = $(var(way){param.value,hop});
            if ($var(hop) == "") {
                $var(uri) = $ru;
                route(HOP_OF_URI);
            }
            if (is_method("INVITE")) $avp(way) = "peer=" + $var(peer) + ";over=" + $avp(over);
            if (is_method("INVITE") && $var(peer) == "verified") {
                $var(uri) = "sip:" + $var(hop);
                $avp(way) = $avp(way) + ";domain=" + $(var(uri){uri.host}{s.unbracket});
            }
            if (is_method("REGISTER")) route(REGISTER_TRUNK);
            # Asterisk waits for 8 seconds, which leaves time for two silent servers.
            if (!is_method("INVITE")) t_set_fr(0, 3500);
            if ($var(peer) == "verified") route(USE_VERIFIED_CONNECTION); else route(RETURN_TO_CHALLENGER);
            route(TO_PEER);
        }

        route[RETURN_TO_CHALLENGER] {
            $var(uri) = "sip:" + $var(hop);
            if (is_ip("$(var(uri){uri.host})")) return;
            $avp(is_named) = 1;
            if ($aU != $null && $sht(challengers=>$ci) != $null) $var(hop) = $sht(challengers=>$ci);
        }

        route[INSIDE_DIALOG] {
            $var(hop) = $(var(way){param.value,flow});
            $var(is_open) = 0;
            if ($avp(over) != "udp" && tcp_get_conid("$var(hop)", "$var(connection)")) $var(is_open) = 1;
            if ($var(peer) == "phone") {
                if ($avp(over) != "udp" && $var(is_open) == 0) route(USE_NEWER_CONNECTION);
                set_forward_no_connect();
            } else if ($var(peer) == "verified" && $var(is_open) == 1) {
                set_forward_no_connect();
            } else {
                $var(uri) = $ru;
                if ($(hfl(Route)[1]) != $null) $var(uri) = $(hfl(Route)[1]{nameaddr.uri});
                route(HOP_OF_URI);
                if ($var(peer) == "verified") route(USE_VERIFIED_CONNECTION);
                else if ($avp(over) == "tls") route(THROUGH_TLS_WORKER);
            }
            route(TO_PEER);
        }

        # Sets $var(hop) to the host of $var(uri), with its port if it has one. Without a port, SRV records apply.
        route[HOP_OF_URI] {
            $var(hop) = $(var(uri){uri.host});
            if ($(var(uri){uri.port}) != "") $var(hop) = $var(hop) + ":" + $(var(uri){uri.port});
        }

        # Sends the request to $var(hop) over $avp(over).
        route[TO_PEER] {
            remove_hf_value("Route[1]");
            $du = "sip:" + $var(hop) + ";transport=" + $avp(over);
            $fsn = $avp(over);
            $avp(peer_host) = $dd;
            route(FROM_ASTERISK);
            t_on_reply("PEER_REPLY");
            t_on_failure("PEER_FAILED");
            if (!t_relay() && !is_method("ACK")) send_reply("503", OWN_REASON);
            exit;
        }

        onreply_route[PEER_REPLY] {
            $avp(has_responded) = 1;
            route(STRIP_INTERNAL_HEADERS);
            route(FROM_PEER);
            if ($avp(unverified) != $null) route(CHECK_CERTIFICATE);
            if ($avp(line) != $null && $rs == 200 && $proto != "udp") $sht(bindings=>$siz:$sp) = 1;
            # Asterisk would call the target of a redirection, past the routes and limits.
            if ($rs >= 300 && $rs < 400) remove_hf("Contact");
            if ($avp(is_named) != $null && ($rs == 401 || $rs == 407)) $sht(challengers=>$ci) = $siz + ":" + $sp;
            if ($avp(contact) != $null && is_present_hf("Contact")) {
                # Asterisk looks for its own contact, to learn how long the registration lasts.
                subst_hf("Contact", "/sip:[^<>]*;line=t-[^>]*/$avp(contact)/g", "a");
            }
            if ($avp(way) != $null && $rs > 100 && $rs < 300) {
                route(OWN_ROUTE);
                $var(route) = $(var(route){s.striptail,1}) + ";flow=" + $siz + ":" + $sp + ">";
                append_hf("Record-Route: $var(route)\r\n");
            }
        }

        failure_route[PEER_FAILED] {
            # Any response of the peer is a sign of life, and Asterisk cannot tell it from the proxy's own.
            if (is_method("OPTIONS") && $avp(has_responded) != $null) {
                t_reply("200", "OK");
                exit;
            }
            if (t_is_canceled() || !t_branch_timeout()) exit;
            if ($avp(verified) != $null) $sht(verified=>$avp(verified)) = $null;
            t_reply("408", OWN_REASON);
        }

        # Sets $var(route) to this proxy's entry in Asterisk's route set.
        route[OWN_ROUTE] {
            $var(route) = "<sip:" + SHARED_INNER + ";lr;tandem=" + $sht(machines=>key) + ";machine=" + $avp(machine)
                + ";" + $avp(way) + ">";
        }

        # Prepares Asterisk's request or response for the peer at $avp(peer_host).
        route[FROM_ASTERISK] {
            route(STRIP_INTERNAL_HEADERS);
            $var(own) = PUBLIC_HOST;
        #!ifdef BEHIND_NAT
            $var(address) = $avp(peer_host);
            if (!is_ip("$var(address)")) route(ADDRESS_OF_HOST);
            if (is_in_subnet("$var(address)", "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,127.0.0.0/8")) {
                $var(own) = PRIVATE_HOST;
                # Asterisk names its public address, because it cannot see the peer's.
                $var(address) = $(avp(machine){s.select,0,:});
                if (has_body("application/sdp")) subst_body("/^c=IN IP4 [0-9.]+/c=IN IP4 $var(address)/g");
            }
        #!endif
            if (!is_present_hf("Contact")) return;
            if ($avp(over) == "tls") $var(own) = $var(own) + ":" + TLS_PORT;
            else $var(own) = $var(own) + ":" + SIP_PORT;
            if ($avp(over) != "udp") $var(own) = $var(own) + ";transport=" + $avp(over);
            if ($avp(line) != $null) $var(own) = $var(own) + ";line=" + $avp(line);
            else $var(own) = $var(own) + ";machine=" + $(avp(machine){s.encode.hexa}{s.tolower});
            subst_hf("Contact", "/sip:([^@>]*@)?[^;>]*/sip:\\1$var(own)/", "f");
        }

        # Changes the host name in $var(address) to one of its addresses, if it has any.
        route[ADDRESS_OF_HOST] {
            $var(name) = $var(address);
            if ($sht(addresses=>$var(name)) == $null) {
                if (dns_query("$var(name)", "peer")) $var(address) = $dns(peer=>addr[0]);
                $sht(addresses=>$var(name)) = $var(address);
            } else {
                $var(address) = $sht(addresses=>$var(name));
            }
        }

        # The contact is the same whichever Asterisk registers, so the carrier has only one.
        route[REGISTER_TRUNK] {
            $avp(line) = $(var(way){param.value,line});
            if (is_present_hf("Contact")) $avp(contact) = $(ct{nameaddr.uri});
            # An Asterisk that hands the registration to another must not end it.
            if ($hdr(Expires) == "0" && $sht(plan=>registers/$avp(line)) != $null) {
                sl_send_reply("200", "OK");
                exit;
            }
        }
        """#
}
