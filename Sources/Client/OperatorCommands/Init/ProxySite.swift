/// The `nginx.conf` of a machine that runs the applications.
struct ProxySite {
    let plan: InstallationPlan

    var text: String {
        """
        \(MachineFiles.header)
        upstream tandem_apps {
        \(upstream)
            # An overloaded instance refuses requests in bursts. Their connections must stay open for the retries.
            keepalive 512;
            keepalive_timeout 20s;
        }

        map $http_upgrade $tandem_connection {
            default upgrade;
            "" "";
        }

        # Without query strings, which can hold phone numbers, mail addresses and sign-in codes.
        log_format tandem '$remote_addr [$time_iso8601] "$request_method $uri" $status $body_bytes_sent $request_time'
            ' "$upstream_addr" "$upstream_status"';

        server {
            listen 80;
            listen [::]:80;
            server_name \(plan.publicHost.inURL);
            access_log off;
            error_log /dev/null;
            return 308 \(plan.url)$request_uri;
        }

        server {
            listen \(plan.publicPort) ssl http2;
            listen [::]:\(plan.publicPort) ssl http2;
            server_name \(plan.publicHost.inURL);
            ssl_certificate /etc/tandem/web.pem;
            ssl_certificate_key /etc/tandem/web.key;
            ssl_protocols TLSv1.2 TLSv1.3;
            ssl_ciphers ECDHE+AESGCM:ECDHE+CHACHA20;
            ssl_session_cache shared:tandem:10m;
            access_log /var/log/nginx/tandem.log tandem;
            # nginx adds the query string to every error of a request. The access log shows a failed upstream.
            error_log /dev/null;

            client_max_body_size 48m;
            # An identity provider's token can have 32 KiB.
            large_client_header_buffers 4 40k;
            # nginx would weaken the ETag of a response that it compresses, and If-Match needs a strong one.
            gzip off;

            proxy_http_version 1.1;
            proxy_set_header Host $http_host;
            proxy_set_header X-Forwarded-For $remote_addr;
            proxy_set_header Upgrade $http_upgrade;
            proxy_set_header Connection $tandem_connection;
            proxy_buffering off;
            proxy_buffer_size 16k;
            proxy_buffers 4 16k;
            proxy_read_timeout 120s;\(plan.sharesInstances ? balancing : "")

            location / {
                proxy_pass \(scheme)://tandem_apps;
            }
            # Imports. The applications check the caller and the size before a file reaches the disk.
            location ~ ^/api/v1/(.+[/-](imports|previews)|table-conversions|business-units/.+/history)$ {
                proxy_pass \(scheme)://tandem_apps;
                client_max_body_size 1g;
                proxy_request_buffering off;
                proxy_read_timeout 2h;
            }
        }

        """
    }

    private var scheme: String { plan.sharesInstances ? "https" : "http" }

    private var upstream: String {
        guard plan.sharesInstances else { return "    server 127.0.0.1:\(InstallationPlan.appsPort);" }
        func servers(_ options: String) -> String {
            plan.machines.map { "    server \($0.appsAddress) \(options);" }.joined(separator: "\n")
        }
        return """
                # tandem-watch resets the connections to a dead machine, on which requests would hang.
                zone tandem_apps 1m;
            \(servers("fail_timeout=10s"))
                # Used while all of the above count as failed, as after a rolling restart.
            \(servers("backup max_fails=0"))
            """
    }

    private var balancing: String {
        """

            proxy_ssl_protocols TLSv1.3;
            proxy_ssl_verify on;
            proxy_ssl_trusted_certificate /etc/tandem/authority.pem;
            proxy_ssl_name \(InstallationPlan.sharedNodeName);
            proxy_connect_timeout 2s;
            proxy_next_upstream_timeout 15s;
        """
    }
}
