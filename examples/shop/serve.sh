# Serves the script in $PAGE at port 8080.
mkdir -p /www/cgi-bin
echo ok >/www/health
printf '%s' "$PAGE" >/www/cgi-bin/index.cgi
chmod +x /www/cgi-bin/index.cgi
exec httpd -f -p 0.0.0.0:8080 -h /www
