extension ProxyScript {
    static let dispatch = #"""
        # The choice of an Asterisk for a new call.

        # The Asterisks that have responded to a probe lately.
        modparam("htable", "htable", "responding=>size=4;autoexpire=3")
        # The Asterisk of a test call that is to come back, by the last seven digits of its caller.
        modparam("htable", "htable", "tests=>size=2;autoexpire=60")
        modparam("rtimer", "timer", "name=probes;interval=1;mode=1")
        modparam("rtimer", "exec", "timer=probes;route=PROBE")

        route[DISPATCH] {
            $avp(endpoint) = $var(endpoint);
            $avp(way) = "peer=trunk";
            if ($sht(plan=>phone/$var(endpoint)) != $null) $avp(way) = "peer=phone;phone=" + $var(endpoint);
            if ($proto == "tls" && $sht(plan=>verifies/$var(endpoint)) != $null) {
                $avp(way) = "peer=verified;domain=" + $sht(plan=>verifies/$var(endpoint));
            }
            $avp(way) = $avp(way) + ";over=" + $proto + ";flow=" + $siz + ":" + $sp;
            route(FROM_PEER);
            # Asterisk finds an endpoint by this name without a search. It checks no password.
            append_hf("Authorization: Digest username=\"$var(endpoint)\", realm=\"proxy\"\r\n");
            append_hf("Tandem-Endpoint: $var(endpoint)\r\n");
            append_hf("Tandem-Key: $sht(machines=>key)\r\nTandem-Transport: $proto\r\n");
            route(ORDER_ASTERISKS);
            if (route(FIND_TEST_CALL)) $avp(candidates) = $var(tester);
            route(NEXT_ASTERISK);
        }

        # Fills the stack $avp(candidates). On top are those that accept calls, in turn; then those that only respond,
        # because they may still take this call; and last the silent ones.
        route[ORDER_ASTERISKS] {
            $var(turn) = $shtinc(state=>turn) & 0xffffff;
            $var(rank) = 0;
            while ($var(rank) < 3) {
                $var(list) = "";
                $var(count) = 0;
                $var(i) = 0;
                while ($sht(machines=>asterisk/$var(i)) != $null) {
                    $var(machine) = $sht(machines=>asterisk/$var(i));
                    $var(own) = 0;
                    if ($sht(responding=>$var(machine)) != $null) {
                        $var(own) = 1;
                        if ($sht(machines=>accepts/$var(machine)) == "yes") $var(own) = 2;
                    }
                    if ($var(own) == $var(rank)) {
                        $var(list) = $var(list) + $var(machine) + "|";
                        $var(count) = $var(count) + 1;
                    }
                    $var(i) = $var(i) + 1;
                }
                $var(i) = 0;
                while ($var(i) < $var(count)) {
                    $var(index) = ($var(turn) + $var(i)) mod $var(count);
                    $avp(candidates) = $(var(list){s.select,$var(index),|});
                    $var(i) = $var(i) + 1;
                }
                $var(rank) = $var(rank) + 1;
            }
        }

        route[NEXT_ASTERISK] {
            if ($avp(candidates) == $null) {
                send_reply("503", "Service Unavailable");
                exit;
            }
            $avp(machine) = $avp(candidates);
            $avp(candidates) = $null;
            # An Asterisk sends 100 Trying at once. Only the last one is worth a longer wait.
            if ($avp(candidates) != $null) t_set_fr(0, 2000); else t_set_fr(0, 8000);
            t_on_branch("OFFER");
            t_on_failure("ASTERISK_FAILED");
            route(TO_ASTERISK);
        }

        branch_route[OFFER] {
            route(OWN_ROUTE);
            insert_hf("Record-Route: $var(route)\r\n");
            # A silent Asterisk cannot be sent a CANCEL, so it must refuse an offer that it reads too late.
            if ($avp(candidates) != $null) append_hf("Tandem-Offered: $TV(Sn)\r\n");
        }

        # An Asterisk that has not loaded the endpoint yet sends 401. One that has taken the call, and could not connect
        # it, sends 502: another would dial the same number again.
        failure_route[ASTERISK_FAILED] {
            if (t_is_canceled()) exit;
            if (t_branch_timeout() && !t_branch_replied()) {
                $sht(responding=>$avp(machine)) = $null;
                route(NEXT_ASTERISK);
            }
            if (t_check_status("401|503")) route(NEXT_ASTERISK);
            if (t_check_status("502")) t_reply("503", "Service Unavailable");
        }

        route[PROBE] {
            $var(method) = "OPTIONS";
            $var(headers) = "Authorization: Digest username=\"" + PROBE_ENDPOINT + "\", realm=\"proxy\"\r\n";
            $var(i) = 0;
            while ($sht(machines=>asterisk/$var(i)) != $null) {
                $var(target) = $sht(machines=>asterisk/$var(i));
                $var(receiver) = $var(target);
                route(SEND_OWN);
                $var(i) = $var(i) + 1;
            }
        }

        route[PROBE_REPLY] {
            if ($rs == 200 && $sht(machines=>accepts/$siz:$sp) != $null) $sht(responding=>$siz:$sp) = 1;
        }

        # Returns whether the caller is that of a test call, whose Asterisk is then $var(tester).
        route[FIND_TEST_CALL] {
            if (!sht_match_name("tests", "re", ".")) return -1;
            $var(digits) = $(fu{re.subst,/^[^@;]*([0-9]{7})([@;].*)?$/\1/});
            if ($sht(tests=>$var(digits)) == $null && $ai != $null) {
                $var(digits) = $(ai{re.subst,/^[^@;]*([0-9]{7})([@;].*)?$/\1/});
            }
            if ($sht(tests=>$var(digits)) == $null) return -1;
            $var(tester) = $sht(tests=>$var(digits));
            return 1;
        }

        # The test can then name the address that the trunk lacks. Asterisk refuses this copy, as it names no endpoint.
        route[SHOW_TO_TEST_CALL] {
            if (!route(FIND_TEST_CALL)) return;
            route(FROM_PEER);
            $du = "sip:" + $var(tester);
            $fsn = "inner";
            forward();
        }
        """#
}
